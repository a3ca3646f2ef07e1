package io.restante.engine.notification;

import io.restante.access.Caller;
import io.restante.engine.resource.ResourceId;
import io.restante.engine.resource.ResourceKind;
import io.restante.platform.change.ChangeListener;
import io.restante.platform.change.NotificationSwitch;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Notifies consumers that wait for mail or for messages. A consumer that waits holds no thread and
 * no connection.
 *
 * <p>A commit on this node notifies at once. The {@link Announcer} passes it to the {@link
 * ArrivalPoller} of each other node. So each transaction that makes something available must call
 * {@link #committed}. It must also raise the sequence of its resource, in case the announcement is
 * lost.
 */
@ApplicationScoped
public class ArrivalNotifier implements ChangeListener {
  private static final Duration MIN_IDLE_WAIT = Duration.ofHours(2);

  private final Map<ResourceKind, Map<ResourceId, Set<Waiter>>> waiting = new ConcurrentHashMap<>();

  /** The same waiters, because a pass over thousands of small sets is slow. */
  private final Set<Waiter> allWaiters = ConcurrentHashMap.newKeySet();

  /** Counts the waiters for {@link #isBlocked}, which each commit of an MDB asks. */
  private final Map<ResourceId, Integer> blockedWaiters = new ConcurrentHashMap<>();

  private final AtomicLong endsOfWaits = new AtomicLong();
  private final List<Runnable> otherWaits = new CopyOnWriteArrayList<>();
  private final AtomicInteger readers = new AtomicInteger();
  private final NotificationPacer pacer =
      new NotificationPacer(
          readers::get,
          CompletableFuture.delayedExecutor(40, TimeUnit.MILLISECONDS, Runnable::run));
  private final AccessChecks checks = new AccessChecks(System::nanoTime);
  private final Announcer announcer = new Announcer(new SecureRandom().nextLong());

  private NotificationSwitch feature;
  private Clock clock;

  /** For the container. */
  protected ArrivalNotifier() {}

  @Inject
  public ArrivalNotifier(NotificationSwitch feature, Clock clock) {
    this.feature = feature;
    this.clock = clock;
  }

  /**
   * Begins to listen. Call this before reading the resource, so that no commit between the read and
   * {@link Waiter#await} is missed.
   */
  public Waiter listen(ResourceId resource) {
    Waiter waiter = new Waiter(resource);
    waiting(resource.kind())
        .compute(
            resource,
            (key, waiters) -> {
              Set<Waiter> present = waiters == null ? ConcurrentHashMap.newKeySet() : waiters;
              present.add(waiter);
              return present;
            });
    allWaiters.add(waiter);
    return waiter;
  }

  /**
   * Begins to listen for a caller. During the wait, the check runs on another thread: once a
   * minute, and after each change of the caller's access. If it throws, the waiter is notified.
   *
   * @param check requires the token, the grants and the resource. It must take no lock
   */
  public Waiter listen(ResourceId resource, Caller caller, Runnable check) {
    return listen(resource, caller, check, () -> false);
  }

  /** Also notifies the waiter if it is outdated after a check. */
  Waiter listen(ResourceId resource, Caller caller, Runnable check, BooleanSupplier isOutdated) {
    Waiter waiter = listen(resource);
    Runnable checkAndNotify =
        () -> {
          check.run();
          if (isOutdated.getAsBoolean()) {
            waiter.complete();
          }
        };
    if (notifiesOfAllChanges()) {
      waiter.removeCheck = checks.add(caller.principalId(), checkAndNotify, waiter::complete);
    }
    return waiter;
  }

  /**
   * Runs the checks of a caller that shares the waiter of others. Returns the task that ends them.
   */
  public Runnable checkAccess(Caller caller, Runnable check, Runnable onFailure) {
    return notifiesOfAllChanges() ? checks.add(caller.principalId(), check, onFailure) : () -> {};
  }

  /** Returns true if a consumer that was not notified has no reason to read again. */
  public boolean notifiesOfAllChanges() {
    return feature.isOn();
  }

  /**
   * Returns how long a consumer without a timeout of its own should wait: two to four hours, so
   * that consumers that began together do not return together.
   *
   * @param pollInterval the result unless this {@link #notifiesOfAllChanges}
   */
  public Duration idleWait(Duration pollInterval) {
    return notifiesOfAllChanges()
        ? MIN_IDLE_WAIT.plusMillis(ThreadLocalRandom.current().nextLong(MIN_IDLE_WAIT.toMillis()))
        : pollInterval;
  }

  /** Notifies the consumers of all nodes after a commit. Does not block. */
  public void committed(ResourceId resource) {
    announcer.add(resource);
    Set<Waiter> waiters = waiting(resource.kind()).get(resource);
    if (waiters != null) {
      notifyEach(waiters.stream());
    }
  }

  /** Also announces the change, because other nodes read the change log only once a second. */
  @Override
  public void resourceChanged(String kind, long id) {
    ResourceId resource = ResourceKind.valueOf(kind).resource(id);
    committed(resource);
    if (resource.kind() == ResourceKind.TOPIC) {
      notifyEach(waitersOf(ResourceKind.GROUP).filter(waiter -> resource.equals(waiter.topic)));
    }
  }

  @Override
  public void principalChanged(String principalId) {
    checks.principalChanged(principalId);
  }

  @Override
  public void accessChanged() {
    checks.allChanged();
  }

  @Override
  public void dispatchChanged() {
    notifyEach(allWaiters.stream());
  }

  /** Returns true if a consumer on this node has found nothing in the resource, and waits. */
  public boolean isAwaited(ResourceId resource) {
    return waiting(resource.kind()).getOrDefault(resource, Set.of()).stream()
        .anyMatch(waiter -> waiter.seen != Long.MAX_VALUE);
  }

  /**
   * Returns such a consumer that is not notified yet, and has found no waiting message at all. Its
   * next receive can take a new message.
   */
  public Optional<Waiter> drainedWaiter(ResourceId resource) {
    return waitersOf(resource)
        .filter(
            waiter -> waiter.isDrained && waiter.seen != Long.MAX_VALUE && !waiter.notified.get())
        .findAny();
  }

  /**
   * Returns true if such a consumer waits although the resource may have messages, for example
   * behind a leased message with their key, or at the limit of messages in flight.
   */
  public boolean isBlocked(ResourceId resource) {
    return blockedWaiters.containsKey(resource);
  }

  /** Returns how many requests wait for a resource on this node. */
  public int waiters(ResourceId resource) {
    return waiting(resource.kind()).getOrDefault(resource, Set.of()).size();
  }

  /** Registers a task that ends waits of another kind. It runs often, and must not block. */
  public void whileSuspended(Runnable endWaits) {
    otherWaits.add(endWaits);
  }

  /** Returns a number that rises when a suspension ends all waits. */
  long endsOfWaits() {
    return endsOfWaits.get();
  }

  void endWaits() {
    endsOfWaits.incrementAndGet();
    notifyEach(allWaiters.stream());
    otherWaits.forEach(Runnable::run);
  }

  Announcer announcer() {
    return announcer;
  }

  void runDueChecks() {
    checks.runDue();
  }

  boolean hasWaiters() {
    return !allWaiters.isEmpty();
  }

  /** Returns a view of the resources of a kind for which a consumer waits on this node. */
  public Set<ResourceId> awaited(ResourceKind kind) {
    return waiting(kind).keySet();
  }

  /** Notifies the consumers of this node only. */
  void notifyOf(Set<ResourceId> resources) {
    notifyEach(resources.stream().flatMap(this::waitersOf));
  }

  /** Notifies the consumers that have seen an earlier sequence. */
  void notifyOfSequences(Map<ResourceId, Long> sequences) {
    notifyEach(
        sequences.keySet().stream()
            .flatMap(this::waitersOf)
            .filter(waiter -> waiter.compareWith(sequences.get(waiter.resource))));
  }

  /** Notifies by the wall clock, which may jump ahead of the timers. */
  void notifyOfDueTimes() {
    Instant now = clock.instant();
    notifyEach(allWaiters.stream().filter(waiter -> waiter.due.get().isBefore(now)));
  }

  /**
   * Counts a second of each wait, and passes on the resources whose comparison is due. The early
   * comparisons find a commit that became visible only after its notification.
   */
  void countSecond(Consumer<ResourceId> toCompare) {
    for (Waiter waiter : allWaiters) {
      int seconds = ++waiter.seconds;
      if (seconds == 2 || seconds == 5 || seconds % 60 == 0) {
        toCompare.accept(waiter.resource);
      }
    }
  }

  private void notifyEach(Stream<Waiter> waiters) {
    pacer.run(
        waiters
            .filter(waiter -> !waiter.notified.getAndSet(true))
            .<Runnable>map(waiter -> waiter::complete)
            .toList());
  }

  private Stream<Waiter> waitersOf(ResourceKind kind) {
    return waiting(kind).values().stream().flatMap(Set::stream);
  }

  private Stream<Waiter> waitersOf(ResourceId resource) {
    return waiting(resource.kind()).getOrDefault(resource, Set.of()).stream();
  }

  private Map<ResourceId, Set<Waiter>> waiting(ResourceKind kind) {
    return waiting.computeIfAbsent(kind, key -> new ConcurrentHashMap<>());
  }

  /** One wait of one consumer. */
  public final class Waiter {
    private final ResourceId resource;
    private final CompletableFuture<Void> end = new CompletableFuture<>();
    private final AtomicBoolean notified = new AtomicBoolean();
    private final AtomicBoolean reading = new AtomicBoolean(true);
    private volatile Runnable removeCheck = () -> {};

    /** The sequence when the consumer last read, or the highest number before that. */
    private volatile long seen = Long.MAX_VALUE;

    /** The sequence at the last comparison, which may have run while the consumer was reading. */
    private volatile long compared = Long.MIN_VALUE;

    private final AtomicReference<Instant> due = new AtomicReference<>(Instant.MAX);
    private volatile ResourceId topic;
    private volatile boolean isDrained;
    private int seconds;

    private Waiter(ResourceId resource) {
      this.resource = resource;
      readers.incrementAndGet();
    }

    /**
     * Waits, and then stops listening. Completes with true if the consumer was notified and must
     * read again, and with false if the time is over. Dependent stages must not block.
     *
     * @param sequence the sequence of the resource when the consumer found nothing
     */
    public CompletionStage<Boolean> await(long sequence, Duration limit) {
      seen = sequence;
      if (!isDrained && sequence != Long.MAX_VALUE) {
        blockedWaiters.merge(resource, 1, Integer::sum);
        var unused =
            end.thenRun(() -> blockedWaiters.compute(resource, (key, n) -> n == 1 ? null : n - 1));
      }
      if (sequence < compared) {
        complete();
      }
      endReading();
      // Any completion cancels the timer, and removes it from its queue.
      return end.completeOnTimeout(null, limit.toMillis(), TimeUnit.MILLISECONDS)
          .thenApply(
              nothing -> {
                leave();
                return notified.get();
              });
    }

    /**
     * Waits as {@link #await(long, Duration)} does. A due time counts as a notification.
     *
     * @param nextDue null if there is none
     */
    public CompletionStage<Boolean> await(long sequence, Duration limit, Instant nextDue) {
      if (nextDue != null) {
        notifyAt(nextDue);
      }
      Duration pause = LongPoll.pause(clock.instant(), nextDue, limit);
      boolean endsWhenDue = pause.compareTo(limit) < 0;
      return await(sequence, pause).thenApply(wasNotified -> wasNotified || endsWhenDue);
    }

    /** Notes whether the consumer has found no waiting message at all. Precedes the wait. */
    public void setDrained(boolean drained) {
      isDrained = drained;
    }

    /** Lets a wait for a group also end when its topic is changed or deleted. */
    public void followChangesOf(ResourceId ofGroup) {
      topic = ofGroup;
    }

    /** Limits a long wait, because a cause has no notification. The limit is exact to a second. */
    public void notifyWithin(Duration limit) {
      notifyAt(clock.instant().plus(limit));
    }

    private void notifyAt(Instant time) {
      due.updateAndGet(earlier -> earlier.isBefore(time) ? earlier : time);
    }

    /** Returns true if the consumer has seen an earlier sequence. */
    private boolean compareWith(long sequence) {
      compared = sequence;
      return seen < sequence;
    }

    /** Stops listening. A wait ends as if its time were over. */
    public void leave() {
      endReading();
      removeCheck.run();
      allWaiters.remove(this);
      waiting(resource.kind())
          .computeIfPresent(
              resource,
              (key, waiters) -> {
                waiters.remove(this);
                return waiters.isEmpty() ? null : waiters;
              });
      end.complete(null);
    }

    /** Ends the wait as notified. */
    public void complete() {
      notified.set(true);
      end.complete(null);
    }

    private void endReading() {
      if (reading.getAndSet(false)) {
        readers.decrementAndGet();
      }
    }
  }
}

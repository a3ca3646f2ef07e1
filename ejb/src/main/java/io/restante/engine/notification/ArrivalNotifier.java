package io.restante.engine.notification;

import io.restante.access.Caller;
import io.restante.engine.resource.ResourceId;
import io.restante.engine.resource.ResourceKind;
import io.restante.platform.database.DatabaseErrors;
import io.restante.platform.database.FailureLog;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.jboss.logging.Logger;

/**
 * Notifies consumers that wait for mail or for messages. A consumer that waits holds no thread and
 * no connection.
 *
 * <p>A commit on this node notifies at once. For commits of other nodes, this node reads the
 * sequences of all resources that consumers wait for, every 40 ms, and notifies those consumers
 * that have seen an earlier one. So each transaction that makes something available must raise the
 * sequence of its resource. Nothing is read while no consumer waits.
 */
@ApplicationScoped
public class ArrivalNotifier {
  private static final Logger LOG = Logger.getLogger("io.restante.notification.Arrivals");
  private static final Duration POLL_INTERVAL = Duration.ofMillis(40);
  private static final Duration RETRY_DELAY = Duration.ofSeconds(1);
  private static final Duration SUSPENSION_CHECK_INTERVAL = Duration.ofMillis(500);

  /** The greatest number of one kind in a comparison. The next comparisons read the others. */
  private static final int MAX_RESOURCES_PER_POLL = 1_000;

  private static final Duration MIN_IDLE_WAIT = Duration.ofHours(2);

  private final AtomicInteger readers = new AtomicInteger();
  private final NotificationPacer pacer =
      new NotificationPacer(
          readers::get,
          CompletableFuture.delayedExecutor(40, TimeUnit.MILLISECONDS, Runnable::run));
  private final AccessChecks checks = new AccessChecks(System::nanoTime);
  private final BooleanSupplier isSwitchedOn = () -> false;

  @Inject private Clock clock;
  @Resource private ManagedThreadFactory threadFactory;

  private ArrivalReader reader;
  private final Map<ResourceKind, Map<ResourceId, Set<Waiter>>> waiting = new ConcurrentHashMap<>();
  private final Map<ResourceKind, Iterator<ResourceId>> unread = new EnumMap<>(ResourceKind.class);
  private ExecutorService thread;
  private long suspensionChecked = System.nanoTime();
  private final AtomicLong endsOfWaits = new AtomicLong();
  private final List<Runnable> otherWaits = new CopyOnWriteArrayList<>();

  /** For the container. */
  protected ArrivalNotifier() {}

  @Inject
  ArrivalNotifier(ArrivalReader reader) {
    this.reader = reader;
  }

  /**
   * Starts a thread for the queries. A managed executor would log an error for each query while the
   * server is suspended.
   */
  @PostConstruct
  void start() {
    thread = Executors.newSingleThreadExecutor(threadFactory);
    compareIn(POLL_INTERVAL);
  }

  @PreDestroy
  void stop() {
    thread.shutdownNow();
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
    return waiter;
  }

  /**
   * Begins to listen for a caller. During the wait, the check runs on another thread: once a
   * minute, and after each change of the caller's access. If it throws, the waiter is notified.
   *
   * @param check requires the token, the grants and the resource. It must take no lock
   */
  public Waiter listen(ResourceId resource, Caller caller, Runnable check) {
    Waiter waiter = listen(resource);
    if (notifiesOfAllChanges()) {
      waiter.removeCheck = checks.add(caller.principalId(), check, waiter::complete);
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
    return isSwitchedOn.getAsBoolean();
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

  private void notifyEach(Iterable<Waiter> waiters) {
    List<Runnable> notifications = new ArrayList<>();
    for (Waiter waiter : waiters) {
      if (!waiter.notified.getAndSet(true)) {
        notifications.add(waiter::complete);
      }
    }
    pacer.run(notifications);
  }

  /** Notifies the consumers of this node after a commit. Does not block. */
  public void committed(ResourceId resource) {
    notifyEach(waiting(resource.kind()).getOrDefault(resource, Set.of()));
  }

  /** Returns true if a consumer on this node has found nothing in the resource, and waits. */
  public boolean isAwaited(ResourceId resource) {
    return waiting(resource.kind()).getOrDefault(resource, Set.of()).stream()
        .anyMatch(waiter -> waiter.seen != Long.MAX_VALUE);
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

  private void compareIn(Duration delay) {
    CompletableFuture.delayedExecutor(delay.toMillis(), TimeUnit.MILLISECONDS, thread)
        .execute(this::compare);
  }

  private void compare() {
    Duration pause = RETRY_DELAY;
    long begun = System.nanoTime();
    try {
      noticeSuspension(begun);
      notifyOfOtherNodes();
      // Slow queries get at least half of the interval between them.
      pause =
          POLL_INTERVAL.minusNanos(
              Math.min(System.nanoTime() - begun, POLL_INTERVAL.toNanos() / 2));
    } catch (RuntimeException failure) {
      // During an undeployment, the reader stops before this bean. This is no error.
      if (DatabaseErrors.isOfDatabase(failure)) {
        FailureLog.failed("The query for commits of other nodes", failure);
      } else {
        LOG.debug("No query for commits of other nodes", failure);
      }
    } finally {
      compareIn(pause);
    }
  }

  /**
   * Ends all waits during a suspension, because the stop of a node waits for its requests. Each
   * check does so, because the server takes new requests until its message-driven beans have
   * stopped.
   */
  private void noticeSuspension(long now) {
    if (now - suspensionChecked < SUSPENSION_CHECK_INTERVAL.toNanos()) {
      return;
    }
    suspensionChecked = now;
    if (ServerSuspension.hasBegun()) {
      endWaits();
    }
  }

  void endWaits() {
    endsOfWaits.incrementAndGet();
    waiting.values().forEach(ofKind -> ofKind.keySet().forEach(this::committed));
    otherWaits.forEach(Runnable::run);
  }

  /**
   * Notifies consumers of commits on other nodes. Each kind has its own query, the smallest first.
   * So many waiting groups do not delay the news of their topic.
   */
  void notifyOfOtherNodes() {
    waiting.keySet().stream()
        .map(this::next)
        .filter(resources -> !resources.isEmpty())
        .sorted(Comparator.comparingInt(Set::size))
        .forEach(this::notifyOfChanges);
  }

  private void notifyOfChanges(Set<ResourceId> resources) {
    reader
        .sequences(resources)
        .forEach(
            (resource, sequence) ->
                waiting(resource.kind()).getOrDefault(resource, Set.of()).stream()
                    .filter(waiter -> waiter.seen < sequence)
                    .forEach(Waiter::complete));
  }

  private Set<ResourceId> next(ResourceKind kind) {
    Iterator<ResourceId> rest =
        unread.compute(
            kind,
            (key, left) ->
                left != null && left.hasNext() ? left : waiting(kind).keySet().iterator());
    Set<ResourceId> next = new HashSet<>();
    while (next.size() < MAX_RESOURCES_PER_POLL && rest.hasNext()) {
      next.add(rest.next());
    }
    return next;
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
      Duration pause = LongPoll.pause(clock.instant(), nextDue, limit);
      boolean endsWhenDue = pause.compareTo(limit) < 0;
      return await(sequence, pause).thenApply(wasNotified -> wasNotified || endsWhenDue);
    }

    /** Stops listening. A wait ends as if its time were over. */
    public void leave() {
      endReading();
      removeCheck.run();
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

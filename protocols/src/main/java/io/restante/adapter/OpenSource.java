package io.restante.adapter;

import io.restante.access.Caller;
import io.restante.body.LargeMessages;
import io.restante.decision.DatabaseOutages;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.identifier.Address;
import io.restante.jms.spi.Delivery;
import io.restante.jms.spi.Registry;
import io.restante.jms.spi.Source;
import io.restante.notification.WaitingClient;
import io.restante.pipeline.Decision;
import io.restante.protocol.Conditions;
import io.restante.protocol.Strand;
import io.restante.protocol.lease.Holder;
import io.restante.protocol.lease.Leases;
import io.restante.protocol.resource.Addresses;
import io.restante.protocol.resource.Feed;
import io.restante.protocol.resource.Outgoing;
import io.restante.queue.DeliverySettlement;
import io.restante.queue.Settlement;
import io.restante.resource.Amount;
import io.restante.resource.ResourceId;
import io.restante.time.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;

/** The source of one consumer or bean. Its feed and its leases are used only on its strand. */
final class OpenSource implements Source, Holder {

  /** How much longer than its wait a receive may take. */
  private static final Duration COMMAND = Duration.ofSeconds(30).plus(LargeMessages.LONGEST_WAIT);

  /** How often a receive looks at a queue or group that is paused. */
  private static final Duration RETRY = Duration.ofSeconds(1);

  private static final Duration FORGETTING = Duration.ofMillis(50);

  private final Services services;
  private final EngineThreads threads;
  private final Opening opening;
  private final Strand strand;
  private final Leases leases;
  private final Feed feed;
  private final String holder;
  private final Queue<Leases.Lease> acknowledged = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean forgets = new AtomicBoolean();
  private final EarlierPins pins;
  private volatile Boolean hasOneSlot;
  private volatile ResourceId resource;
  private volatile OutagePause pause;
  private volatile Receive receive;
  private volatile boolean closed;

  /**
   * What the engine has opened.
   *
   * @param user the name of the caller, or null for the default
   * @param onClose also keeps the consumer of a durable subscription reachable
   */
  record Opening(String user, Caller caller, Feed feed, boolean isOwnGroup, Runnable onClose) {}

  /**
   * @param holder the holder of the leases, or null for the principal
   */
  OpenSource(Services services, EngineThreads threads, Opening opening, String holder) {
    this.holder = holder;
    this.services = services;
    this.threads = threads;
    this.opening = opening;
    this.feed = opening.feed();
    this.leases = new Leases(this, feed);
    this.pins =
        new EarlierPins(
            () ->
                services
                    .applications()
                    .call(opening.user(), same -> services.sources().pinning(feed.address())),
            commits ->
                services
                    .applications()
                    .call(opening.user(), same -> services.sources().stillPrepared(commits)));
    this.strand = threads.newStrand(leases::submit);
  }

  /** One request for messages. The first completion of its result counts. */
  private final class Receive implements WaitingClient {
    private final CompletableFuture<List<HeldMessage>> result = new CompletableFuture<>();

    @Override
    public boolean isThere() {
      return !result.isDone();
    }

    @Override
    public Optional<String> holder() {
      return services.holders().ifUsable(holder);
    }

    @Override
    public Executor executor(Executor usual) {
      return strand;
    }

    @Override
    public void holds(Runnable freeMemory) {
      var unused = result.whenComplete((page, failure) -> freeMemory.run());
    }

    @Override
    public void waits(Runnable endOfWait) {
      var unused = result.whenComplete((page, failure) -> endOfWait.run());
    }
  }

  @Override
  public String address() {
    return Addresses.of(feed.address());
  }

  @Override
  public boolean isOwnGroup() {
    return opening.isOwnGroup();
  }

  @Override
  public List<Delivery> receive(int messages, Duration wait) {
    CallersTransaction.State state = services.transaction().state();
    if (state == CallersTransaction.State.MARKED || state == CallersTransaction.State.ENDED) {
      throw Refusals.rolledBack();
    }
    if (pause != null && !pause.awaitEnd()) {
      return List.of();
    }
    if (hasOneSlot()) {
      Refusals.translated(
          () -> {
            pins.await(() -> closed);
            return null;
          });
    }
    Receive next = new Receive();
    receive = next;
    if (closed) {
      return List.of();
    }
    threads.watch(next.result);
    strand.execute(() -> ask(new Feed.Demand(messages, wait, next), next.result));
    if (Waits.decision(next.result, Deadline.in(wait.plus(COMMAND))).refusal() != null) {
      next.result.completeExceptionally(
          new RestanteException(
              ErrorCode.UNAVAILABLE, "The receive was interrupted, or took too long. Try again."));
    }
    List<HeldMessage> page = Refusals.translated(() -> result(next));
    if (page.size() > 1 && feed.lease().isPresent()) {
      prepareAcknowledgements(page);
    }
    return List.copyOf(page);
  }

  @Override
  public void close() {
    closed = true;
    Receive last = receive;
    if (last != null) {
      last.result.complete(List.of());
    }
    opening.onClose().run();
  }

  @Override
  public Caller owner() {
    return opening.caller();
  }

  @Override
  public Executor strand() {
    return strand;
  }

  @Override
  public void later(Duration delay, Runnable task) {
    threads.later(delay, () -> strand.execute(task));
  }

  @Override
  public long now() {
    return services.ticker().nanos();
  }

  /** The consumer is in this process, and the timeout of its transaction limits its work. */
  @Override
  public boolean isStuck(long lastProgress) {
    return false;
  }

  /**
   * Returns true if a bean with one slot has this queue or group. No released module says whose
   * source this is.
   */
  boolean hasOneSlot() {
    if (hasOneSlot == null) {
      hasOneSlot =
          feed.lease().isPresent()
              && Registry.beans().stream()
                  .anyMatch(bean -> bean.slots() == 1 && address().equals(bean.source()));
    }
    return hasOneSlot;
  }

  /** Returns the pause of the bean that has this source, if beans pause. */
  synchronized Optional<OutagePause> pause() {
    if (pause == null) {
      pause = services.transaction().newPause();
    }
    return Optional.ofNullable(pause);
  }

  DatabaseOutages.Message identify(Outgoing message) {
    return new DatabaseOutages.Message(feed.address(), message.id());
  }

  /** Notes the resource of this source, whose finishes should join its receives. */
  void finishesIn(ResourceId id) {
    resource = id;
  }

  /** Notes that a message may stay pinned although its delivery has ended. */
  void expectPins() {
    pins.expect();
  }

  /** Returns true if a target would have room for some messages if it were empty. */
  boolean couldTake(Address target, Amount sent) {
    Decision<Boolean> fits =
        Decision.from(
            () ->
                services
                    .applications()
                    .call(opening.user(), same -> services.sends().couldTake(target, sent)));
    return fits.refusal() != null || fits.result();
  }

  /** Lets a message wait without an attempt. If that is refused, the message is released. */
  void postpone(Leases.Lease lease, DeliverySettlement delivery, CompletableFuture<Void> done) {
    strand.execute(
        () ->
            call(
                () -> feed.postpone(owner(), delivery),
                result -> {
                  if (result.refusal() == null) {
                    leases.forget(lease);
                    done.complete(null);
                  } else {
                    settle(lease, Settlement.RELEASE, DeliverySettlement.of(lease.token()), done);
                  }
                }));
  }

  OneItem acknowledgement(String token) {
    return services
        .applications()
        .call(
            opening.user(),
            same -> services.sources().acknowledgement(owner(), feed.address(), token));
  }

  /**
   * Calls the container once for a page, and not in each delivery. After a refusal, each delivery
   * asks again, and reports it.
   */
  private void prepareAcknowledgements(List<HeldMessage> page) {
    Function<String, OneItem> ofToken =
        token -> services.sources().acknowledgement(owner(), feed.address(), token);
    var unused =
        Decision.from(
            () ->
                services
                    .applications()
                    .call(
                        opening.user(),
                        same -> {
                          page.forEach(message -> message.prepare(ofToken));
                          return null;
                        }));
  }

  /** The command starts at once, so that it is before the next receive. */
  void settle(
      Leases.Lease lease,
      Settlement how,
      DeliverySettlement delivery,
      CompletableFuture<Void> done) {
    strand.execute(
        () -> {
          leases.settle(
              lease,
              how,
              delivery,
              refusal -> {
                if (refusal == null) {
                  done.complete(null);
                } else {
                  done.completeExceptionally(refusal);
                }
              });
          leases.submit();
        });
  }

  /** Stops renewing a lease soon. A task for each one would wake a thread for each delivery. */
  void forget(Leases.Lease lease) {
    acknowledged.add(lease);
    if (forgets.compareAndSet(false, true)) {
      later(FORGETTING, this::forgetAcknowledged);
    }
  }

  private void forgetAcknowledged() {
    forgets.set(false);
    for (Leases.Lease lease = acknowledged.poll(); lease != null; lease = acknowledged.poll()) {
      leases.forget(lease);
    }
  }

  private static List<HeldMessage> result(Receive ended) {
    try {
      return ended.result.join();
    } catch (CompletionException failure) {
      throw Conditions.refusal(failure);
    }
  }

  private void ask(Feed.Demand demand, CompletableFuture<List<HeldMessage>> result) {
    if (resource != null) {
      services.transaction().beforeReceive(resource);
    }
    Optional<Duration> lease = feed.lease();
    call(
        () -> feed.next(owner(), demand),
        page -> {
          RestanteException refusal = page.refusal();
          if (refusal == null) {
            onPage(page.result(), result);
          } else if (refusal.code() == ErrorCode.VALIDATION_FAILED
              && lease.filter(leases::isShorterThan).isPresent()) {
            ask(demand, result);
          } else if (refusal.code() == ErrorCode.DISPATCH_PAUSED) {
            Duration wait = demand.patience();
            later(wait.compareTo(RETRY) < 0 ? wait : RETRY, () -> result.complete(List.of()));
          } else {
            result.completeExceptionally(Addresses.named(refusal, List.of(address())));
          }
        });
  }

  /** Releases the messages if the receive has ended before they came. */
  private void onPage(List<Outgoing> page, CompletableFuture<List<HeldMessage>> result) {
    List<HeldMessage> deliveries = new ArrayList<>();
    for (Outgoing message : page) {
      HeldMessage held =
          new HeldMessage(this, services.transaction(), leases.add(message.token()), message);
      threads.watch(held);
      deliveries.add(held);
    }
    if (!result.complete(deliveries)) {
      deliveries.forEach(Delivery::release);
    }
  }

  <T> Optional<T> traced(byte[] message, Supplier<Optional<T>> delivery) {
    return services.traces().process(feed.address(), message, delivery);
  }
}

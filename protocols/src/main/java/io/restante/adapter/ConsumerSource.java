package io.restante.adapter;

import io.restante.access.Caller;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.engine.resource.MessageVolume;
import io.restante.engine.resource.ResourceId;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.identifier.Address;
import io.restante.jms.spi.Delivery;
import io.restante.jms.spi.Registry;
import io.restante.jms.spi.Source;
import io.restante.protocol.SerialExecutor;
import io.restante.protocol.lease.ConsumerLeases;
import io.restante.protocol.lease.LeaseOwner;
import io.restante.protocol.resource.AmqpAddresses;
import io.restante.protocol.resource.MessageFeed;
import io.restante.protocol.resource.OutboundDelivery;
import io.restante.queue.DeliverySettlement;
import io.restante.queue.Settlement;
import io.restante.transaction.lastresource.DatabaseOutages;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Receives messages for one JMS consumer or MDB, and holds their leases. Its feed and its leases
 * are used only on its serial executor.
 */
final class ConsumerSource implements Source, LeaseOwner {

  /** How often a receive polls a queue or group that is paused. */
  private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

  private static final Duration LEASE_CLEANUP_DELAY = Duration.ofMillis(50);

  private final EngineServices services;
  private final EngineThreads threads;
  private final OpenedFeed opening;
  private final SerialExecutor executor;
  private final ConsumerLeases leases;
  private final MessageFeed feed;
  private final String holder;
  private final Queue<ConsumerLeases.Lease> acknowledged = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean forgets = new AtomicBoolean();
  private final DeliveryBatches batches = new DeliveryBatches();
  private final PinnedMessageBarrier pins;
  private volatile Boolean hasOneSlot;
  private volatile ResourceId resource;
  private volatile OutagePause pause;
  private volatile PendingReceive receive;
  private volatile boolean closed;

  /**
   * What the engine has opened.
   *
   * @param user the name of the caller, or null for the default
   * @param onClose also keeps the consumer of a durable subscription reachable
   */
  record OpenedFeed(
      String user, Caller caller, MessageFeed feed, boolean isOwnGroup, Runnable onClose) {}

  /**
   * @param holder the holder of the leases, or null for the principal
   */
  ConsumerSource(
      EngineServices services, EngineThreads threads, OpenedFeed opening, String holder) {
    this.holder = holder;
    this.services = services;
    this.threads = threads;
    this.opening = opening;
    this.feed = opening.feed();
    this.leases = new ConsumerLeases(this, feed);
    this.pins =
        new PinnedMessageBarrier(
            () ->
                services
                    .applications()
                    .call(opening.user(), same -> services.sources().pinning(feed.address())),
            commits ->
                services
                    .applications()
                    .call(opening.user(), same -> services.sources().stillPrepared(commits)));
    this.executor = threads.newSerialExecutor(leases::submit);
  }

  @Override
  public String address() {
    return AmqpAddresses.of(feed.address());
  }

  Address feedAddress() {
    return feed.address();
  }

  @Override
  public boolean isOwnGroup() {
    return opening.isOwnGroup();
  }

  @Override
  public List<Delivery> receive(int messages, Duration wait) {
    CallersTransaction.State state = services.transaction().state();
    if (state == CallersTransaction.State.MARKED || state == CallersTransaction.State.ENDED) {
      throw AdapterErrors.rolledBack();
    }
    if (pause != null && !pause.awaitEnd()) {
      return List.of();
    }
    if (hasOneSlot()) {
      AdapterErrors.translated(
          () -> {
            pins.await(() -> closed);
            return null;
          });
    }
    PendingReceive next = resumeOrStart(messages, wait);
    List<LeasedDelivery> page = AdapterErrors.translated(() -> next.await(wait));
    if (page.size() > 1 && feed.lease().isPresent()) {
      prepareAcknowledgements(page);
    }
    return List.copyOf(page);
  }

  @Override
  public void close() {
    closed = true;
    PendingReceive last = receive;
    if (last != null) {
      last.cancel();
    }
    opening.onClose().run();
  }

  @Override
  public Caller owner() {
    return opening.caller();
  }

  @Override
  public Executor executor() {
    return executor;
  }

  @Override
  public void later(Duration delay, Runnable task) {
    threads.later(delay, () -> executor.execute(task));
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

  /** Returns the pause of the bean that has this source. */
  synchronized OutagePause pause() {
    if (pause == null) {
      pause = services.transaction().newPause();
    }
    return pause;
  }

  DatabaseOutages.ReceivedMessageId identify(OutboundDelivery message) {
    return new DatabaseOutages.ReceivedMessageId(feed.address(), message.id());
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
  boolean couldTake(Address target, MessageVolume sent) {
    RequestDecision<Boolean> fits =
        RequestDecision.from(
            () ->
                services
                    .applications()
                    .call(opening.user(), same -> services.sends().couldTake(target, sent)));
    return fits.refusal() != null || fits.result();
  }

  /** Lets a message wait without an attempt. If that is refused, the message is released. */
  void postpone(
      ConsumerLeases.Lease lease, DeliverySettlement delivery, CompletableFuture<Void> done) {
    executor.execute(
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

  TransactedOperation acknowledgement(String token) {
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
  private void prepareAcknowledgements(List<LeasedDelivery> page) {
    Function<String, TransactedOperation> ofToken =
        token -> services.sources().acknowledgement(owner(), feed.address(), token);
    var unused =
        RequestDecision.from(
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
      ConsumerLeases.Lease lease,
      Settlement how,
      DeliverySettlement delivery,
      CompletableFuture<Void> done) {
    executor.execute(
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
  void forget(ConsumerLeases.Lease lease) {
    acknowledged.add(lease);
    if (forgets.compareAndSet(false, true)) {
      later(LEASE_CLEANUP_DELAY, this::forgetAcknowledged);
    }
  }

  private void forgetAcknowledged() {
    forgets.set(false);
    for (ConsumerLeases.Lease lease = acknowledged.poll();
        lease != null;
        lease = acknowledged.poll()) {
      leases.forget(lease);
    }
  }

  /** Continues the wait of the last receive if that is possible. Otherwise starts a new one. */
  private PendingReceive resumeOrStart(int messages, Duration wait) {
    PendingReceive last = receive;
    if (last != null && last.resume(messages, wait)) {
      return last;
    }
    boolean isIdle = last != null && last.hasWaitedInVain() && PendingReceive.isLong(wait);
    Duration timeout = isIdle ? services.idleWait().apply(wait) : wait;
    PendingReceive next = new PendingReceive(this, holder, messages, timeout.compareTo(wait) > 0);
    receive = next;
    if (closed) {
      next.cancel();
    } else {
      threads.watch(next.result);
      executor.execute(() -> ask(new MessageFeed.Demand(messages, timeout, next), next.result));
    }
    return next;
  }

  private void ask(MessageFeed.Demand demand, CompletableFuture<List<LeasedDelivery>> result) {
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
            Duration wait = demand.timeout();
            later(
                wait.compareTo(RETRY_DELAY) < 0 ? wait : RETRY_DELAY,
                () -> result.complete(List.of()));
          } else {
            result.completeExceptionally(AmqpAddresses.named(refusal, List.of(address())));
          }
        });
  }

  /** Releases the messages if the receive has ended before they came. */
  private void onPage(List<OutboundDelivery> page, CompletableFuture<List<LeasedDelivery>> result) {
    List<LeasedDelivery> deliveries = new ArrayList<>();
    DeliveryBatches.Batch batch = batches.add(page.size());
    for (OutboundDelivery message : page) {
      LeasedDelivery held =
          new LeasedDelivery(
              this, services.transaction(), leases.add(message.token()), message, batch.member());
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

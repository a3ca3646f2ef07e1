package io.restante.amqp.link;

import io.restante.access.service.AccessRecheck;
import io.restante.amqp.ConnectionMemory;
import io.restante.engine.notification.WaitingClient;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.prefetch.PrefetchBuffer;
import io.restante.protocol.ErrorConditions;
import io.restante.protocol.lease.ConsumerLeases;
import io.restante.protocol.resource.AmqpAddresses;
import io.restante.protocol.resource.MessageFeed;
import io.restante.protocol.resource.OutboundDelivery;
import io.restante.queue.QueueAddress;
import io.restante.queue.ReceiveRequest;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.apache.qpid.proton.amqp.transport.LinkError;
import org.apache.qpid.proton.amqp.transport.SenderSettleMode;
import org.apache.qpid.proton.codec.ReadableBuffer;
import org.apache.qpid.proton.engine.Delivery;
import org.apache.qpid.proton.engine.Sender;

/**
 * A link on which the client receives. While it has credit and room, it has one receive, which
 * waits for messages. A message is transferred after the commit of its lease.
 *
 * <p>The serial executor of the connection owns all fields. Only a {@link PendingReceive} is also
 * used by other threads. The sections that comments name are those of AMQP 1.0.
 */
final class ConsumerLink extends AmqpLink {
  /** Without change notifications, a new receive checks the grant again after this time. */
  private static final Duration RECEIVE_TIMEOUT = Duration.ofSeconds(10);

  private static final Duration RETRY_DELAY = Duration.ofSeconds(1);
  private static final Duration PREFETCH_RATE_INTERVAL = Duration.ofMillis(20);
  private static final Duration PREFETCH_HOLD_TIMEOUT = Duration.ofMillis(100);

  /** How often a link without a receive checks its source and its grant. */
  private static final Duration ACCESS_CHECK_INTERVAL = Duration.ofSeconds(2);

  private final Sender sender;
  private final MessageFeed feed;
  private final ConsumerLeases leases;
  private final UnsettledDeliveries unsettled;
  private final PrefetchBuffer<OutboundDelivery> prefetchBuffer;
  private final UnwrittenDeliveries unwritten;
  private final ConnectionTransactions transactions;
  private long tags;
  private boolean watchesPrefetchBuffer;

  /** When the source and the grant were last checked. */
  private long checked;

  /** The receive that has no answer yet, or null. */
  private PendingReceive receive;

  /** Whether the last receive was refused, and the next one waits for {@link #RETRY_DELAY}. */
  private boolean pausing;

  /** Whether the next receive waits for memory. */
  private boolean lacksMemory;

  /**
   * Whether the receiver has had credit for several messages. Only then it gets a prefetch buffer.
   */
  private boolean prefetches;

  /** Whether a receive since the last flow frame has found no more messages. */
  private boolean exhausted;

  ConsumerLink(
      PeerConnection peer,
      Sender sender,
      MessageFeed feed,
      ConnectionTransactions transactions,
      boolean showsTokens) {
    super(peer, sender);
    this.sender = sender;
    this.feed = feed;
    this.transactions = transactions;
    this.unwritten = new UnwrittenDeliveries(peer.memory());
    this.checked = peer.now();
    this.leases = new ConsumerLeases(this, feed);
    this.unsettled = new UnsettledDeliveries(this, feed, leases, transactions, showsTokens);
    this.prefetchBuffer =
        new PrefetchBuffer<>(
            PREFETCH_RATE_INTERVAL, PREFETCH_HOLD_TIMEOUT, peer::now, this::releasePrefetched);
  }

  /**
   * One request for messages. The worker that runs it uses the volatile fields, and the serial
   * executor owns the others.
   */
  private final class PendingReceive implements WaitingClient {
    private volatile boolean cancelled;
    private volatile Runnable wake = () -> {};

    /** Null unless the page has a large message. */
    private volatile Runnable freeLarge;

    /** Whether messages beyond the credit go to the prefetch buffer. */
    private boolean reserves;

    /** Whether earlier messages were released. Its own messages must not overtake them. */
    private boolean overtaken;

    /** A receive that has left messages for lack of memory must not wait for an arrival. */
    @Override
    public boolean isThere() {
      if (!peer.memory().mayLease()) {
        cancelled = true;
      }
      return !cancelled;
    }

    @Override
    public void authenticate() {
      peer.caller();
    }

    @Override
    public Executor executor(Executor usual) {
      return peer.executor();
    }

    @Override
    public void waits(Runnable endOfWait) {
      wake = endOfWait;
      if (cancelled) {
        endOfWait.run();
      }
    }

    @Override
    public void holds(Runnable freeMemory) {
      freeLarge = freeMemory;
    }

    /** Counts the bytes of its page, or frees them again. A large page has memory of its own. */
    List<OutboundDelivery> count(List<OutboundDelivery> page, int sign) {
      long bytes = page.stream().mapToLong(message -> message.sections().capacity()).sum();
      peer.memory()
          .add(
              freeLarge == null ? ConnectionMemory.Use.LEASED : ConnectionMemory.Use.LARGE_LEASED,
              sign * bytes);
      return page;
    }

    /** The receive ends soon. It still has messages if their lease was being committed. */
    void cancel() {
      cancelled = true;
      wake.run();
    }
  }

  @Override
  void onDelivery(Delivery delivery) {
    unsettled.update(delivery);
  }

  @Override
  void onFlow() {
    exhausted = false;
    prefetches |= sender.getCredit() > 1;
    if (sender.getDrain() && transactions.isEmpty()) {
      // The receiver has taken all its messages. In a transaction, a drain only prepares a
      // rollback.
      unsettled.limit().growIfReached();
    }
    if (receive != null && (sender.getDrain() || sender.getCredit() <= 0)) {
      receive.cancel();
    }
  }

  @Override
  void work() {
    lacksMemory = false;
    leases.submit();
    while (prefetchBuffer.size() > 0 && sender.getCredit() > 0 && unsettled.room() > 0) {
      transfer(countPrefetched(prefetchBuffer.take().orElseThrow(), -1));
    }
    if (!needsReceive()) {
      return;
    }
    int wanted = wanted();
    if (wanted <= 0 || pausing) {
      // A drain must end even if the link can lease nothing now (section 2.6.7).
      exhausted = sender.getDrain();
    } else if (peer.memory().mayLease()) {
      startReceive(wanted);
    } else {
      lacksMemory = true;
    }
  }

  @Override
  boolean isBlocked() {
    return lacksMemory || !unwritten.isEmpty();
  }

  @Override
  boolean needsTicks() {
    return receive == null || unsettled.size() > 0;
  }

  /** Returns true if the link has no receive, and could use more messages. */
  private boolean needsReceive() {
    return receive == null && !hasEnded() && credit() + prefetch() > 0 && !isDrained();
  }

  /**
   * Returns the size of the next receive. The messages of the prefetch buffer count as received.
   */
  private int wanted() {
    int asked = Math.min(credit(), UnsettledLimit.MIN_MESSAGES) + prefetch();
    int allowed = Math.min(asked, unsettled.room());
    return Math.min(allowed - prefetchBuffer.size(), ReceiveRequest.MAX_MESSAGES);
  }

  /** A receiver may take credit back while transfers are in flight, so it can be negative. */
  private int credit() {
    return Math.max(0, sender.getCredit());
  }

  private void startReceive(int wanted) {
    PendingReceive next = new PendingReceive();
    next.reserves = wanted > credit();
    // A drain asks only for the messages that are available now (section 2.6.7).
    Duration timeout =
        sender.getDrain()
            ? Duration.ZERO
            : next.reserves
                ? PREFETCH_HOLD_TIMEOUT
                : peer.shared().feeds().idleWait(RECEIVE_TIMEOUT);
    MessageFeed.Demand demand = new MessageFeed.Demand(wanted, timeout, next);
    Optional<Duration> lease = feed.lease();
    receive = next;
    // The page is counted before it waits for the executor, so that other receives see its bytes.
    call(
        () -> feed.next(peer.caller(), demand).thenApply(page -> next.count(page, 1)),
        page -> onPage(demand, lease, page));
  }

  /** The engine would forget the credit of unwritten deliveries, so a drain ends after them. */
  @Override
  boolean written() {
    unwritten.update();
    return isDrained() && unwritten.isEmpty() && !hasEnded() && sender.drained() > 0;
  }

  /** A link without credit has no receive, which would notice a deleted source or a lost grant. */
  @Override
  void tick() {
    if (sender.getCredit() > 0) {
      unsettled.limit().growIfStuck();
      wake();
    }
    if (receive == null && peer.isOver(ACCESS_CHECK_INTERVAL, checked)) {
      checked = peer.now();
      RestanteException refusal =
          refusalOf(() -> peer.shared().feeds().require(peer.caller(), feed));
      if (refusal != null
          && (refusal.code() == ErrorCode.NOT_FOUND || refusal.code() == ErrorCode.FORBIDDEN)) {
        onRefusal(refusal, Optional.empty());
      }
    }
  }

  @Override
  void stop(LinkEndCause cause) {
    if (receive != null) {
      receive.cancel();
    }
    peer.shared().subscribers().leave(sender);
    prefetchBuffer.releaseAll();
    unsettled.end(cause);
    unwritten.clear();
  }

  @Override
  boolean isIdle() {
    return receive == null && !leases.isSettling();
  }

  @Override
  LinkReport report() {
    return new LinkReport(
        "RECEIVER", AmqpAddresses.of(feed.address()), sender.getCredit(), unsettled.size());
  }

  /** Returns how many messages the link may lease beyond its credit. */
  private int prefetch() {
    return prefetches
            && !sender.getDrain()
            && feed.address() instanceof QueueAddress
            && feed.lease().isPresent()
        ? prefetchBuffer.target()
        : 0;
  }

  private void watchPrefetchBuffer() {
    Optional<Duration> left = prefetchBuffer.releaseIfLate();
    watchesPrefetchBuffer = left.isPresent();
    left.ifPresent(time -> later(time, this::watchPrefetchBuffer));
  }

  private OutboundDelivery countPrefetched(OutboundDelivery message, long sign) {
    peer.memory().add(ConnectionMemory.Use.LEASED, sign * message.sections().capacity());
    return message;
  }

  private void releasePrefetched(OutboundDelivery message) {
    leases.release(leases.add(countPrefetched(message, -1).token()));
    if (receive != null && !receive.overtaken) {
      receive.overtaken = true;
      receive.cancel();
    }
  }

  private boolean isDrained() {
    return exhausted && sender.getDrain();
  }

  private void onPage(
      MessageFeed.Demand demand,
      Optional<Duration> lease,
      RequestDecision<List<OutboundDelivery>> page) {
    PendingReceive ended = receive;
    boolean complete = ended.isThere();
    receive = null;
    checked = peer.now();
    if (ended.freeLarge != null) {
      unwritten.holdLarge(ended.freeLarge);
    }
    if (hasEnded()) {
      unwritten.clear();
    }
    if (page.refusal() != null) {
      onRefusal(page.refusal(), lease);
      return;
    }
    ended.count(page.result(), -1);
    RestanteException refusal = page.result().isEmpty() ? null : refusalOf(this::confirmAccess);
    if (refusal != null) {
      page.result().forEach(this::giveBack);
      onRefusal(refusal, lease);
      return;
    }
    exhausted = complete && demand.timeout().isZero() && page.result().isEmpty();
    for (OutboundDelivery message : page.result()) {
      requireSmallEnough(message);
      boolean keeps = !hasEnded() && !ended.overtaken;
      if (keeps && prefetchBuffer.size() == 0 && sender.getCredit() > 0) {
        transfer(message);
      } else if (keeps
          && ended.freeLarge == null
          && (ended.reserves || prefetchBuffer.size() > 0)) {
        prefetchBuffer.add(countPrefetched(message, 1));
      } else {
        giveBack(message);
      }
    }
    if (!watchesPrefetchBuffer) {
      watchPrefetchBuffer();
    }
  }

  /** A page may have waited for the database, and then for the other links of the connection. */
  private void confirmAccess() {
    AccessRecheck.run(peer::caller, () -> peer.shared().feeds().requireGrant(peer.owner(), feed));
  }

  private void giveBack(OutboundDelivery message) {
    leases.release(leases.add(message.token()));
    feed.rewind(message);
  }

  private void onRefusal(RestanteException refusal, Optional<Duration> lease) {
    boolean mayPass =
        refusal.code().retryable()
            || (refusal.code() == ErrorCode.VALIDATION_FAILED
                && lease.filter(leases::isShorterThan).isPresent());
    if (mayPass) {
      pausing = true;
      later(RETRY_DELAY, () -> pausing = false);
    } else if (!hasEnded()) {
      detach(refusal, () -> peer.shared().feeds().allows(peer.owner(), feed));
    }
  }

  private void requireSmallEnough(OutboundDelivery message) {
    long limit =
        sender.getRemoteMaxMessageSize() == null ? 0 : sender.getRemoteMaxMessageSize().longValue();
    if (limit > 0 && message.sections().capacity() > limit) {
      detach(
          ErrorConditions.of(
              LinkError.MESSAGE_SIZE_EXCEEDED,
              "The next message has %d bytes. Attach with a larger max-message-size."
                  .formatted(message.sections().capacity())));
    }
  }

  private void transfer(OutboundDelivery message) {
    Delivery delivery = sender.delivery(ByteBuffer.allocate(Long.BYTES).putLong(tags++).array());
    sender.sendNoCopy(ReadableBuffer.ByteBufferReader.wrap(message.sections()));
    sender.advance();
    if (sender.getSenderSettleMode() == SenderSettleMode.SETTLED) {
      delivery.settle();
    } else {
      unsettled.add(delivery, message);
    }
    unwritten.add(delivery, message.sections().capacity());
    prefetchBuffer.countDelivery();
    peer.shared().metrics().delivered();
  }
}

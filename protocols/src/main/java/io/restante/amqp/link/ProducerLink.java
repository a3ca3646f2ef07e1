package io.restante.amqp.link;

import io.restante.access.ratelimit.RateLimit;
import io.restante.amqp.AmqpMetrics;
import io.restante.amqp.ConnectionMemory;
import io.restante.engine.body.AmqpMessage;
import io.restante.engine.body.ByteSemaphore;
import io.restante.engine.body.LargeMessageMemory;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.engine.selector.PublisherIdentity;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.error.ValidationFailedException;
import io.restante.identifier.Address;
import io.restante.mailbox.MailboxAddress;
import io.restante.protocol.ErrorConditions;
import io.restante.protocol.lease.LeaseOwner;
import io.restante.protocol.resource.AmqpAddresses;
import io.restante.protocol.resource.InboundMessage;
import io.restante.protocol.resource.SendTargets;
import io.restante.topic.TopicAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.apache.qpid.proton.amqp.Binary;
import org.apache.qpid.proton.amqp.Symbol;
import org.apache.qpid.proton.amqp.messaging.Accepted;
import org.apache.qpid.proton.amqp.transaction.TransactionalState;
import org.apache.qpid.proton.amqp.transport.ErrorCondition;
import org.apache.qpid.proton.engine.Delivery;
import org.apache.qpid.proton.engine.Receiver;

/**
 * A link on which the client sends messages. It runs one command at a time, with all transfers that
 * wait. So they are stored in their order, also if the command is repeated.
 */
final class ProducerLink extends IncomingLink {
  private static final Symbol JMS_DESTINATION = Symbol.valueOf("x-opt-jms-dest");
  private static final Symbol DELIVERY_TAG = Symbol.valueOf("delivery-tag");

  /** The values of {@link #JMS_DESTINATION} for a topic and a temporary topic. */
  private static final Set<Object> JMS_TOPICS = Set.of((byte) 1, (byte) 3);

  /** The memory of a transfer beside its bytes. */
  private static final int TRANSFER_OVERHEAD_BYTES = 512;

  /** A command waits for more transfers as long as the last one took, but at most this time. */
  private static final Duration MAX_LINGER_DELAY = Duration.ofMillis(4);

  /** The most messages that the services take in one command. */
  private static final int MAX_BATCH_SIZE = 100;

  /** With so much in a command, a larger one saves little. */
  private static final int LINGER_BATCH_SIZE = 32;

  private final Address target;
  private final ConnectionTransactions transactions;
  private final NoLocalFilter local;
  private final boolean needsGrant;
  private final Deque<PendingTransfer> waiting = new ArrayDeque<>();
  private int running;
  private boolean pausing;

  /**
   * How many transfers were unanswered at the last answer. The client has a window of this size.
   */
  private int window;

  private long gathersUntil;
  private boolean gathering;

  /**
   * A transfer that has no answer yet.
   *
   * @param share null unless the message is large
   * @param mayBeStored whether an earlier command had an unknown outcome
   */
  private record PendingTransfer(
      Delivery delivery,
      InboundMessage item,
      int bytes,
      ByteSemaphore.Share share,
      long arrived,
      boolean mayBeStored) {
    PendingTransfer after(RestanteException failure) {
      return new PendingTransfer(
          delivery,
          item,
          bytes,
          share,
          arrived,
          mayBeStored || failure.code() == ErrorCode.UNKNOWN_OUTCOME);
    }

    ConnectionMemory.Use use() {
      return share == null ? ConnectionMemory.Use.INPUT : ConnectionMemory.Use.LARGE_INPUT;
    }
  }

  /**
   * @param target null if each message names its own
   * @param needsGrant false for the link that only holds a temporary queue or topic
   */
  ProducerLink(
      PeerConnection peer,
      Receiver receiver,
      Address target,
      ConnectionTransactions transactions,
      NoLocalFilter local,
      boolean needsGrant) {
    super(
        peer,
        receiver,
        Math.max(LargeMessageMemory.THRESHOLD_BYTES, receiver.getMaxMessageSize().intValue()),
        !(target instanceof MailboxAddress));
    this.target = target;
    this.transactions = transactions;
    this.local = local;
    this.needsGrant = needsGrant;
  }

  @Override
  void onMessage(ArrivedMessage arrived) {
    Delivery delivery = arrived.delivery();
    peer.shared().rates().takeMore(RateLimit.SUBMIT, peer.owner().principalId(), 1);
    RequestDecision<InboundMessage> item = arrived.message().then(this::itemOf);
    if (delivery.getRemoteState() instanceof TransactionalState state) {
      addToTransaction(arrived, state, item.then(this::routable));
    } else if (item.refusal() != null) {
      refuse(delivery, item.refusal());
    } else {
      PendingTransfer sent =
          new PendingTransfer(
              delivery,
              item.result(),
              TRANSFER_OVERHEAD_BYTES + arrived.bytes(),
              arrived.share(),
              peer.now(),
              false);
      peer.memory().add(sent.use(), sent.bytes());
      waiting.add(sent);
      return;
    }
    release(arrived.share());
  }

  @Override
  void work() {
    if (running == 0 && !pausing && !waiting.isEmpty() && !awaitsMore()) {
      List<PendingTransfer> batch = nextBatch();
      running = batch.size();
      long begun = peer.now();
      call(
          () -> send(batch.stream().map(PendingTransfer::item).toList()),
          results -> onResults(batch, begun, results));
    }
    replenish(
        running + waiting.size(),
        () -> !peer.shared().rates().isExceeded(RateLimit.SUBMIT, peer.owner().principalId()));
  }

  /** Notices a deleted target or a lost grant while the client sends nothing. */
  @Override
  void checkAccess() {
    if (target != null && needsGrant) {
      detachIfLost(refusalOf(() -> peer.shared().targets().require(peer.caller(), target)));
    }
  }

  @Override
  boolean isIdle() {
    return running == 0 && waiting.isEmpty();
  }

  @Override
  LinkReport report() {
    return new LinkReport(
        "SENDER",
        target == null ? null : AmqpAddresses.of(target),
        endpoint().getCredit(),
        running + waiting.size());
  }

  private InboundMessage itemOf(AmqpMessage sent) {
    LinkServices node = peer.shared();
    Address named = target(sent);
    PublisherIdentity publisher = PublisherIdentity.UNKNOWN;
    if (named instanceof TopicAddress) {
      publisher = local.publisherOf(endpoint(), sent);
      if (target == null) {
        // A delayed event is checked at once, so its topic must exist.
        createIfMissing(named);
      }
    }
    return InboundMessage.of(
        named,
        sent,
        node.time().get(),
        new InboundMessage.Sender(peer.owner(), publisher, node.targets()));
  }

  private Address target(AmqpMessage sent) {
    return target != null
        ? target
        : peer.resourceAt(
            sent.properties().getTo(),
            Stream.ofNullable(sent.annotation(JMS_DESTINATION)).anyMatch(JMS_TOPICS::contains));
  }

  private CompletionStage<List<? extends RequestDecision<?>>> send(List<InboundMessage> items) {
    if (target == null && peer.shared().config().autoCreate()) {
      items.stream().map(InboundMessage::target).distinct().forEach(this::createIfMissing);
    }
    return peer.shared().targets().send(peer.caller(), items);
  }

  /** After a failure, the send reports the missing target, for its own messages only. */
  private void createIfMissing(Address named) {
    var unused = refusalOf(() -> peer.createIfMissing(named, SendTargets.capability(named)));
  }

  /**
   * Checks the address that a message names itself, because a transaction answers before its
   * commit.
   */
  private InboundMessage routable(InboundMessage item) {
    if (target == null && !item.isDelayedEvent()) {
      createIfMissing(item.target());
      RestanteException refusal =
          refusalOf(() -> peer.shared().targets().require(peer.caller(), item.target()));
      if (refusal != null && isOfRouting(refusal)) {
        throw AmqpAddresses.named(refusal, List.of(item.address()));
      }
    }
    return item;
  }

  private void addToTransaction(
      ArrivedMessage arrived, TransactionalState state, RequestDecision<InboundMessage> item) {
    Delivery delivery = arrived.delivery();
    AmqpTransaction transaction = transactions.find(state.getTxnId()).orElse(null);
    if (transaction == null) {
      reject(delivery, ConnectionTransactions.unknown());
      return;
    }
    RestanteException refusal = transaction.send(item, arrived.bytes());
    if (refusal != null) {
      peer.shared().metrics().transfer(AmqpMetrics.TransferOutcome.REJECTED);
    }
    // The commit reports the refusal of a settled transfer.
    if (refusal != null
        && !delivery.remotelySettled()
        && !TerminusFields.takesRejections((Receiver) endpoint())) {
      detach(error(delivery, refusal));
      return;
    }
    TransactionalState answer = new TransactionalState();
    answer.setTxnId(state.getTxnId());
    answer.setOutcome(
        refusal == null ? Accepted.getInstance() : rejected(error(delivery, refusal)));
    answer(delivery, answer);
  }

  /** Returns true if a link without a target cannot pass a message to its address. */
  private boolean isOfRouting(RestanteException refusal) {
    return target == null
        && (refusal.code() == ErrorCode.NOT_FOUND || refusal.code() == ErrorCode.FORBIDDEN);
  }

  /** An error of routing names its transfer (Anonymous Terminus 2.2.2). */
  private ErrorCondition error(Delivery delivery, RestanteException refusal) {
    ErrorCondition error = ErrorConditions.of(inAmqpWords(refusal));
    if (isOfRouting(refusal)) {
      Map<?, ?> before = error.getInfo();
      Map<Object, Object> info = new LinkedHashMap<>(before);
      info.put(DELIVERY_TAG, new Binary(delivery.getTag()));
      error.setInfo(info);
    }
    return error;
  }

  private static void release(ByteSemaphore.Share share) {
    if (share != null) {
      share.release();
    }
  }

  /**
   * Returns true if the client probably fills its window again soon. Then all its transfers share
   * one commit. A client that waits for each answer is never delayed.
   */
  private boolean awaitsMore() {
    long left = gathersUntil - peer.now();
    if (waiting.size() >= window || hasEnded() || left <= 0) {
      return false;
    }
    if (!gathering) {
      gathering = true;
      later(Duration.ofNanos(left), () -> gathering = false);
    }
    return true;
  }

  private List<PendingTransfer> nextBatch() {
    List<PendingTransfer> batch = new ArrayList<>();
    while (!waiting.isEmpty()
        && batch.size() < MAX_BATCH_SIZE
        && fits(waiting.peek().item(), batch)) {
      batch.add(waiting.remove());
    }
    return batch;
  }

  private static boolean fits(InboundMessage next, List<PendingTransfer> batch) {
    return batch.stream().allMatch(earlier -> earlier.item().fitsWith(next));
  }

  private void onResults(
      List<PendingTransfer> batch,
      long begun,
      RequestDecision<List<? extends RequestDecision<?>>> results) {
    window = Math.min(running + waiting.size(), LINGER_BATCH_SIZE);
    running = 0;
    long answered = peer.now();
    gathersUntil = answered + Math.min(answered - begun, MAX_LINGER_DELAY.toNanos());
    Deque<PendingTransfer> repeated = new ArrayDeque<>();
    for (int i = 0; i < batch.size(); i++) {
      PendingTransfer sent = batch.get(i);
      RestanteException refusal =
          results.refusal() != null ? results.refusal() : results.result().get(i).refusal();
      if (refusal != null
          && ErrorConditions.mayPass(refusal)
          && !peer.isOver(RETRY_TIMEOUT, sent.arrived())) {
        repeated.addFirst(sent.after(refusal));
      } else {
        peer.memory().add(sent.use(), -sent.bytes());
        release(sent.share());
        answer(refusal == null ? sent : sent.after(refusal), refusal);
      }
    }
    if (!repeated.isEmpty()) {
      repeated.forEach(waiting::addFirst);
      pausing = true;
      later(LeaseOwner.RETRY_DELAY, () -> pausing = false);
    }
  }

  private void answer(PendingTransfer sent, RestanteException refusal) {
    AmqpMetrics metrics = peer.shared().metrics();
    if (refusal == null || isLate(sent.item(), refusal, peer)) {
      metrics.transfer(
          refusal == null
              ? AmqpMetrics.TransferOutcome.ACCEPTED
              : AmqpMetrics.TransferOutcome.EXPIRED);
      answer(sent.delivery(), Accepted.getInstance());
    } else if (sent.mayBeStored()) {
      // No outcome would be true.
      metrics.transfer(AmqpMetrics.TransferOutcome.UNKNOWN);
      detach(
          ErrorConditions.of(
              new RestanteException(
                  ErrorCode.UNKNOWN_OUTCOME,
                  "The database did not confirm a commit. Send the unanswered messages again.")));
    } else {
      refuse(sent.delivery(), AmqpAddresses.named(refusal, List.of(sent.item().address())));
      detachIfLost(refusal);
    }
  }

  /** Returns true if a message was refused only because it has expired since its arrival. */
  static boolean isLate(InboundMessage item, RestanteException refusal, PeerConnection peer) {
    return refusal instanceof ValidationFailedException invalid
        && invalid.field().equals("expiresAt")
        && item.isExpired(peer.shared().time().get().laterTime());
  }

  private void refuse(Delivery delivery, RestanteException refusal) {
    peer.shared()
        .metrics()
        .transfer(
            delivery.remotelySettled()
                ? AmqpMetrics.TransferOutcome.LOST
                : AmqpMetrics.TransferOutcome.REJECTED);
    peer.shared().metrics().refused(refusal.code());
    if (delivery.remotelySettled() && isOfRouting(refusal)) {
      detach(error(delivery, refusal));
    } else {
      reject(delivery, error(delivery, refusal));
    }
  }

  private static RestanteException inAmqpWords(RestanteException refusal) {
    return refusal instanceof ValidationFailedException invalid
            && invalid.field().equals("orderingKey")
        ? new ValidationFailedException("group-id", "(JMSXGroupID) is required in this queue")
        : refusal;
  }

  private void detachIfLost(RestanteException refusal) {
    if (target == null || refusal == null || hasEnded()) {
      return;
    }
    BooleanSupplier isAllowed = () -> peer.shared().targets().allows(peer.owner(), target);
    // A message with a protected part is forbidden, too, but the link may send others.
    if (refusal.code() == ErrorCode.NOT_FOUND
        || (refusal.code() == ErrorCode.FORBIDDEN && !holds(isAllowed))) {
      detach(refusal, isAllowed);
    }
  }
}

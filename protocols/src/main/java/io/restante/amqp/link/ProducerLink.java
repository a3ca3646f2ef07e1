package io.restante.amqp.link;

import io.restante.amqp.AmqpMetrics;
import io.restante.amqp.Memory;
import io.restante.body.Allowance;
import io.restante.body.AmqpMessage;
import io.restante.body.LargeMessages;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.error.ValidationFailedException;
import io.restante.identifier.Address;
import io.restante.mailbox.MailboxAddress;
import io.restante.pipeline.Decision;
import io.restante.protocol.Conditions;
import io.restante.protocol.lease.Holder;
import io.restante.protocol.resource.Addresses;
import io.restante.protocol.resource.Item;
import io.restante.protocol.resource.Targets;
import io.restante.ratelimit.RateLimit;
import io.restante.selector.Publisher;
import io.restante.topic.TopicAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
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

  private static final Duration CHECK = Duration.ofSeconds(10);

  /** The memory of a transfer beside its bytes. */
  private static final int OVERHEAD = 512;

  /** A command waits for more transfers as long as the last one took, but at most this time. */
  private static final Duration LONGEST_GATHERING = Duration.ofMillis(4);

  /** The most items that the services take in one command. */
  private static final int MOST_ITEMS = 100;

  /** With so much in a command, a larger one saves little. */
  private static final int MOST_GATHERED = 32;

  private final Address target;
  private final Transactions transactions;
  private final LocalEvents local;
  private final boolean needsGrant;
  private final Deque<Sent> waiting = new ArrayDeque<>();
  private int running;
  private boolean pausing;
  private long checked;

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
  private record Sent(
      Delivery delivery,
      Item item,
      int bytes,
      Allowance.Share share,
      long arrived,
      boolean mayBeStored) {
    Sent after(RestanteException failure) {
      return new Sent(
          delivery,
          item,
          bytes,
          share,
          arrived,
          mayBeStored || failure.code() == ErrorCode.UNKNOWN_OUTCOME);
    }

    Memory.Use use() {
      return share == null ? Memory.Use.INPUT : Memory.Use.LARGE_INPUT;
    }
  }

  /**
   * @param target null if each message names its own
   * @param needsGrant false for the link that only holds a temporary queue or topic
   */
  ProducerLink(
      Peer peer,
      Receiver receiver,
      Address target,
      Transactions transactions,
      LocalEvents local,
      boolean needsGrant) {
    super(
        peer,
        receiver,
        Math.max(LargeMessages.USUAL_BYTES, receiver.getMaxMessageSize().intValue()),
        !(target instanceof MailboxAddress));
    this.target = target;
    this.transactions = transactions;
    this.local = local;
    this.needsGrant = needsGrant;
    this.checked = peer.now();
  }

  @Override
  void onMessage(Arrived arrived) {
    Delivery delivery = arrived.delivery();
    peer.shared().rates().takeMore(RateLimit.SUBMIT, peer.owner().principalId(), 1);
    Decision<Item> item = arrived.message().then(this::itemOf);
    if (delivery.getRemoteState() instanceof TransactionalState state) {
      addToTransaction(arrived, state, item.then(this::routable));
    } else if (item.refusal() != null) {
      refuse(delivery, item.refusal());
    } else {
      Sent sent =
          new Sent(
              delivery,
              item.result(),
              OVERHEAD + arrived.bytes(),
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
      List<Sent> batch = nextBatch();
      running = batch.size();
      long begun = peer.now();
      peer.call(
          () -> send(batch.stream().map(Sent::item).toList()),
          results -> onResults(batch, begun, results));
    }
    replenish(
        running + waiting.size(),
        () -> !peer.shared().rates().isExceeded(RateLimit.SUBMIT, peer.owner().principalId()));
  }

  /** Notices a deleted target or a lost grant while the client sends nothing. */
  @Override
  void tick() {
    super.tick();
    if (target != null && needsGrant && peer.isOver(CHECK, checked)) {
      checked = peer.now();
      peer.call(
          () -> {
            peer.shared().targets().require(peer.caller(), target);
            return CompletableFuture.completedStage(target);
          },
          result -> detachIfLost(result.refusal()));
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
        target == null ? null : Addresses.of(target),
        endpoint().getCredit(),
        running + waiting.size());
  }

  private Item itemOf(AmqpMessage sent) {
    Shared node = peer.shared();
    Address named = target(sent);
    Publisher publisher = Publisher.UNKNOWN;
    if (named instanceof TopicAddress) {
      publisher = local.publisherOf(endpoint(), sent);
      if (target == null) {
        // A delayed event is checked at once, so its topic must exist.
        createIfMissing(named);
      }
    }
    return Item.of(
        named,
        sent,
        node.clock().instant(),
        new Item.Sender(peer.owner(), publisher, node.config().strictIds(), node.targets()));
  }

  private Address target(AmqpMessage sent) {
    return target != null
        ? target
        : peer.resourceAt(
            sent.properties().getTo(),
            Stream.ofNullable(sent.annotation(JMS_DESTINATION)).anyMatch(JMS_TOPICS::contains));
  }

  private CompletionStage<List<? extends Decision<?>>> send(List<Item> items) {
    if (target == null && peer.shared().config().autoCreate()) {
      items.stream().map(Item::target).distinct().forEach(this::createIfMissing);
    }
    return peer.shared().targets().send(peer.caller(), items);
  }

  /** After a failure, the send reports the missing target, for its own messages only. */
  private void createIfMissing(Address named) {
    var unused = refusalOf(() -> peer.createIfMissing(named, Targets.capability(named)));
  }

  /**
   * Checks the address that a message names itself, because a transaction answers before its
   * commit.
   */
  private Item routable(Item item) {
    if (target == null && !item.isDelayedEvent()) {
      createIfMissing(item.target());
      RestanteException refusal =
          refusalOf(() -> peer.shared().targets().require(peer.caller(), item.target()));
      if (refusal != null && isOfRouting(refusal)) {
        throw Addresses.named(refusal, List.of(item.address()));
      }
    }
    return item;
  }

  private void addToTransaction(Arrived arrived, TransactionalState state, Decision<Item> item) {
    Delivery delivery = arrived.delivery();
    Transaction transaction = transactions.find(state.getTxnId()).orElse(null);
    if (transaction == null) {
      reject(delivery, Transactions.unknown());
      return;
    }
    RestanteException refusal = transaction.send(item, arrived.bytes());
    if (refusal != null) {
      peer.shared().metrics().transfer(AmqpMetrics.Transfer.REJECTED);
    }
    // The commit reports the refusal of a settled transfer.
    if (refusal != null
        && !delivery.remotelySettled()
        && !Termini.takesRejections((Receiver) endpoint())) {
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
    ErrorCondition error = Conditions.of(inAmqpWords(refusal));
    if (isOfRouting(refusal)) {
      Map<?, ?> before = error.getInfo();
      Map<Object, Object> info = new LinkedHashMap<>(before);
      info.put(DELIVERY_TAG, new Binary(delivery.getTag()));
      error.setInfo(info);
    }
    return error;
  }

  private static void release(Allowance.Share share) {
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
      peer.later(Duration.ofNanos(left), () -> gathering = false);
    }
    return true;
  }

  private List<Sent> nextBatch() {
    List<Sent> batch = new ArrayList<>();
    while (!waiting.isEmpty() && batch.size() < MOST_ITEMS && fits(waiting.peek().item(), batch)) {
      batch.add(waiting.remove());
    }
    return batch;
  }

  private static boolean fits(Item next, List<Sent> batch) {
    return batch.stream().allMatch(earlier -> earlier.item().fitsWith(next));
  }

  private void onResults(
      List<Sent> batch, long begun, Decision<List<? extends Decision<?>>> results) {
    window = Math.min(running + waiting.size(), MOST_GATHERED);
    running = 0;
    checked = peer.now();
    gathersUntil = checked + Math.min(checked - begun, LONGEST_GATHERING.toNanos());
    Deque<Sent> repeated = new ArrayDeque<>();
    for (int i = 0; i < batch.size(); i++) {
      Sent sent = batch.get(i);
      RestanteException refusal =
          results.refusal() != null ? results.refusal() : results.result().get(i).refusal();
      if (refusal != null
          && Conditions.mayPass(refusal)
          && !peer.isOver(PATIENCE, sent.arrived())) {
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
      peer.later(Holder.PAUSE, () -> pausing = false);
    }
  }

  private void answer(Sent sent, RestanteException refusal) {
    AmqpMetrics metrics = peer.shared().metrics();
    if (refusal == null || isLate(sent.item(), refusal, peer)) {
      metrics.transfer(
          refusal == null ? AmqpMetrics.Transfer.ACCEPTED : AmqpMetrics.Transfer.EXPIRED);
      answer(sent.delivery(), Accepted.getInstance());
    } else if (sent.mayBeStored()) {
      // No outcome would be true.
      metrics.transfer(AmqpMetrics.Transfer.UNKNOWN);
      detach(
          Conditions.of(
              new RestanteException(
                  ErrorCode.UNKNOWN_OUTCOME,
                  "The database did not confirm a commit. Send the unanswered messages again.")));
    } else {
      refuse(sent.delivery(), Addresses.named(refusal, List.of(sent.item().address())));
      detachIfLost(refusal);
    }
  }

  /** Returns true if a message was refused only because it has expired since its arrival. */
  static boolean isLate(Item item, RestanteException refusal, Peer peer) {
    return refusal instanceof ValidationFailedException invalid
        && invalid.field().equals("expiresAt")
        && item.isExpired(peer.shared().clock().instant());
  }

  private void refuse(Delivery delivery, RestanteException refusal) {
    peer.shared()
        .metrics()
        .transfer(
            delivery.remotelySettled() ? AmqpMetrics.Transfer.LOST : AmqpMetrics.Transfer.REJECTED);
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

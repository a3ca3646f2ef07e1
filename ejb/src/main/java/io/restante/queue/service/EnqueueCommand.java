package io.restante.queue.service;

import io.restante.engine.body.EncryptedBody;
import io.restante.engine.body.LargeMessageMemory;
import io.restante.engine.command.ItemOrder;
import io.restante.engine.command.ItemsCommand;
import io.restante.engine.command.UnitOfWork;
import io.restante.engine.idempotency.ReplayOptions;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.engine.pipeline.RequestSize;
import io.restante.engine.resource.ResourceId;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.config.WarningOnce;
import io.restante.platform.keys.KeyedDigest;
import io.restante.queue.EnqueueReceipt;
import io.restante.queue.QueueAddress;
import io.restante.queue.QueuePolicy;
import io.restante.queue.message.DefaultKey;
import io.restante.queue.message.MessageTerms;
import io.restante.queue.message.QueueCounterRow;
import io.restante.queue.message.QueueMessage;
import io.restante.queue.message.ReplacementTerms;
import io.restante.queue.store.IgnoredGroups;
import io.restante.queue.store.ProducerMessageId;
import io.restante.queue.store.QueueEntry;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * A command that sends messages. Each has its own result. A repeated message is a duplicate, also
 * if the queue would refuse it now, for example because the queue is full. If a message is refused,
 * all later messages with its ordering key are refused, so that none overtakes it.
 *
 * @param defaultKey the ordering key of messages without one, in queues with strict order; or null
 */
record EnqueueCommand(
    List<Item> items,
    DefaultKey defaultKey,
    IgnoredGroups ignoredGroups,
    ItemOrder order,
    Optional<ReplayOptions<List<RequestDecision<EnqueueReceipt>>>> replay)
    implements ItemsCommand<EnqueueReceipt> {
  private static final int ITEM_OVERHEAD_BYTES = 512;

  /**
   * One message.
   *
   * @param queue null if the message is refused
   * @param producer the id of the principal, or null if the message is refused
   * @param terms null if the message is refused
   * @param body null if the message is refused
   * @param orderingKey null if the message has none, or if it could not be read
   * @param amqpKey the key of an AMQP message without an ordering key, in a queue with strict
   *     order; or null
   * @param lastValue the replacement for {@code _AMQ_LVQ_NAME}, or null
   * @param neverExpires whether the sender has set an endless time to live
   * @param refusal why the message was refused before the transaction, or null
   */
  record Item(
      QueueEntry queue,
      String producer,
      MessageTerms terms,
      EncryptedBody body,
      OrderingKey orderingKey,
      DefaultKey amqpKey,
      ReplacementTerms lastValue,
      boolean neverExpires,
      RestanteException refusal) {
    private boolean isUndecided() {
      return refusal == null;
    }

    private boolean hasGroupId() {
      return terms.keyIfNeeded()
          && terms.origin() == null
          && (orderingKey != null || (amqpKey != null && amqpKey.isGroup()));
    }

    ProducerMessageId id() {
      return new ProducerMessageId(queue.id(), terms.messageId());
    }

    private long memory() {
      return isUndecided() ? ITEM_OVERHEAD_BYTES + body.bytes().length : ITEM_OVERHEAD_BYTES;
    }
  }

  /** An ordering key of a queue. */
  record OrderingKey(QueueAddress queue, String key) {}

  EnqueueCommand inOrder(ItemOrder wanted) {
    return new EnqueueCommand(items, defaultKey, ignoredGroups, wanted, replay);
  }

  @Override
  public Collection<ResourceId> resources() {
    return items.stream().filter(Item::isUndecided).map(item -> item.queue().resource()).toList();
  }

  @Override
  public RequestSize size() {
    return new RequestSize(items.size(), items.stream().mapToLong(Item::memory).sum());
  }

  @Override
  public boolean isLarge() {
    return items.stream()
        .anyMatch(item -> item.isUndecided() && LargeMessageMemory.isLarge(item.terms().bytes()));
  }

  @Override
  public void declare(UnitOfWork work) {
    LockedQueues queues = LockedQueues.of(work);
    List<Item> open = items.stream().filter(Item::isUndecided).toList();
    for (Item item : open) {
      queues.expectSend(item.queue());
      queues.expectRoom(item.queue().id(), item.terms().bytes());
      queues.expectKey(item.queue().id(), item.terms().replacement());
      queues.expectLastValue(item.queue().id(), item.lastValue());
    }
    queues.expectIds(open.stream().map(Item::id).toList());
  }

  @Override
  public List<RequestDecision<EnqueueReceipt>> refusals() {
    return order.decide(items, item -> RequestDecision.refused(item.refusal()));
  }

  @Override
  public List<RequestDecision<EnqueueReceipt>> execute(UnitOfWork work) {
    LockedQueues queues = LockedQueues.of(work);
    Set<OrderingKey> refused = new HashSet<>();
    return order.decide(items, item -> decide(queues, item, refused));
  }

  @Override
  public boolean isDecided(List<RequestDecision<EnqueueReceipt>> outcome) {
    return outcome.stream().allMatch(RequestDecision::isFinal);
  }

  private RequestDecision<EnqueueReceipt> decide(
      LockedQueues queues, Item item, Set<OrderingKey> refused) {
    RequestDecision<EnqueueReceipt> decision =
        RequestDecision.from(() -> enqueue(queues, item, refused));
    if (decision.refusal() != null && item.isUndecided() && queues.findDuplicates()) {
      // A repeated message is a duplicate, even if the queue would refuse a new one.
      decision = RequestDecision.from(() -> enqueue(queues, item, refused));
    }
    if (decision.refusal() != null && item.orderingKey() != null) {
      refused.add(item.orderingKey());
    }
    return decision;
  }

  private EnqueueReceipt enqueue(LockedQueues queues, Item item, Set<OrderingKey> refused) {
    if (!item.isUndecided()) {
      throw item.refusal();
    }
    LockedQueue queue = queues.queue(item.queue());
    Optional<QueueMessage> earlier = queues.sent(item.id());
    if (earlier.isPresent()) {
      requireSame(queues, earlier.get(), item);
      return receipt(earlier.get(), true, List.of());
    }
    if (refused.contains(item.orderingKey())) {
      throw new RestanteException(
          ErrorCode.CONFLICT,
          "An earlier message with this ordering key was refused. Send both again.");
    }
    queues.requireFreeId(item.queue(), item.terms().messageId());
    MessageTerms terms = termsFor(item, queue.policy());
    queue.admission().requireValid(terms);
    if (!queue.admission().hasRoom(terms)) {
      throw QueueCounterRow.full();
    }
    List<String> replaced =
        queue.recorder().replacedBy(terms).stream().map(QueueMessage::messageId).toList();
    QueueMessage message = queues.decide(() -> queue.admission().store(terms, item.body()));
    queues.addSent(message);
    return receipt(message, false, replaced);
  }

  /** Returns the terms of an item, with the ordering key, expiry and replace key for a policy. */
  MessageTerms termsFor(Item item, QueuePolicy policy) {
    MessageTerms terms =
        item.terms().forQueue(policy, item.amqpKey() == null ? defaultKey : item.amqpKey());
    if (terms.orderingKey() == null && item.hasGroupId()) {
      ignoredGroups.note(item.queue());
    }
    if (item.neverExpires()) {
      terms = terms.withoutDefaultTtl(policy);
    }
    if (item.lastValue() == null) {
      return terms;
    }
    if (policy.lastValue() == null) {
      WarningOnce.log(
          "The queue %s of the domain %s ignores _AMQ_LVQ_NAME. To keep only the last message of each name, set its lastValue."
              .formatted(item.queue().address().queue(), item.queue().address().domain()));
      return terms;
    }
    return terms.withReplacement(item.lastValue().deferred(terms.notBefore() != null));
  }

  static void requireSame(LockedQueues queues, QueueMessage earlier, Item item) {
    KeyedDigest digest = item.terms().digest();
    if (digest.recognizes(earlier.contentHash()) || isEquivalent(queues, earlier, item)) {
      return;
    }
    String why =
        earlier.state().isTerminal()
            ? "It is finished, so only identical text from the same principal is recognized."
            : "Its content, origin or principal differs.";
    throw new RestanteException(
        ErrorCode.CONFLICT,
        digest.whyUnrecognized(
            earlier.contentHash(),
            "A message with this messageId is stored. "
                + why
                + " If you have sent this message before, do not send it again. Only another message needs another messageId."));
  }

  /** Returns true if the same producer has stored the message in another spelling of its JSON. */
  private static boolean isEquivalent(LockedQueues queues, QueueMessage earlier, Item item) {
    return item.terms().origin() == null
        && Objects.equals(item.terms().orderingKey(), earlier.orderingKey())
        && queues.hasEquivalentBody(earlier, item.producer(), item.body());
  }

  private static EnqueueReceipt receipt(
      QueueMessage message, boolean duplicate, List<String> replaced) {
    return new EnqueueReceipt(
        message.messageId(), message.shown().state(), message.enqueuedAt(), duplicate, replaced);
  }
}

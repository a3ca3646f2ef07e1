package io.restante.queue.service;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.Protection;
import io.restante.access.service.AccessControl;
import io.restante.engine.body.AmqpMessage;
import io.restante.engine.body.ContentRedactor;
import io.restante.engine.body.EncryptedBody;
import io.restante.engine.body.InternalAnnotations;
import io.restante.engine.body.MessageBody;
import io.restante.engine.body.ProtectedContent;
import io.restante.engine.body.StoredSender;
import io.restante.engine.command.BatchLimit;
import io.restante.engine.command.Command;
import io.restante.engine.command.ItemOrder;
import io.restante.engine.command.ItemsCommand;
import io.restante.engine.idempotency.ReplayOptions;
import io.restante.engine.notification.LastReceiveTimes;
import io.restante.engine.notification.LeaseRecheck;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.error.ErrorCode;
import io.restante.error.NotFoundException;
import io.restante.error.RestanteException;
import io.restante.platform.list.ListChunks;
import io.restante.queue.Delivery;
import io.restante.queue.DeliveryPage;
import io.restante.queue.DeliverySettlement;
import io.restante.queue.EnqueueReceipt;
import io.restante.queue.MessageState;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import io.restante.queue.QueuePolicy;
import io.restante.queue.ReceiveRequest;
import io.restante.queue.Settlement;
import io.restante.queue.VerifiedSender;
import io.restante.queue.intake.DeferredQueueWrite;
import io.restante.queue.message.DefaultKey;
import io.restante.queue.message.DelayedEvent;
import io.restante.queue.message.LeasedMessage;
import io.restante.queue.message.MessageTerms;
import io.restante.queue.message.QueueMessage;
import io.restante.queue.message.ReplacementTerms;
import io.restante.queue.store.IgnoredGroups;
import io.restante.queue.store.MessageEncryption;
import io.restante.queue.store.QueueEntry;
import io.restante.queue.store.QueueStore;
import io.restante.queue.store.TimerStore;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The factory of commands for queues. It does everything that needs no lock: it checks grants and
 * limits, finds the queues, encrypts and hashes the bodies, and decrypts the tokens.
 */
@ApplicationScoped
public class QueueCommands {

  private static final DeliverySettlement EXPIRY =
      new DeliverySettlement("expired", null, ErrorCode.LEASE_EXPIRED.name());

  @Inject private AccessControl access;
  @Inject private ProtectedContent protectedContent;
  @Inject private QueueDirectory directory;
  @Inject private MessageEncryption encryption;
  @Inject private DeliveryTokens tokens;
  @Inject private QueueStore store;
  @Inject private TimerStore timers;
  @Inject private LastReceiveTimes receives;
  @Inject private IgnoredGroups ignoredGroups;
  @Inject private Clock clock;

  /** Returns a command that sends messages. */
  public ItemsCommand<EnqueueReceipt> enqueue(
      Caller caller, List<RequestDecision<OutgoingMessage>> messages) {
    return enqueue(caller, messages, Optional.empty());
  }

  /**
   * Returns a command that sends a message.
   *
   * @param defaultKey its ordering key if it has none and the queue has strict order
   */
  public ItemsCommand<EnqueueReceipt> enqueue(
      Caller caller, OutgoingMessage message, DefaultKey defaultKey) {
    return enqueue(caller, message, defaultKey, null);
  }

  /**
   * Returns a command that sends a message with a verified sender, which counts for no size limit.
   *
   * @param sender null, or a sender that the server itself has authenticated. Never pass a value
   *     from a request
   */
  public ItemsCommand<EnqueueReceipt> enqueue(
      Caller caller, OutgoingMessage message, DefaultKey defaultKey, VerifiedSender sender) {
    return new EnqueueCommand(
        List.of(item(caller, RequestDecision.of(message), sender, new HashMap<>())),
        defaultKey,
        ignoredGroups,
        ItemOrder.NONE,
        Optional.empty());
  }

  /**
   * Requires that grants and settings allow a message. Takes no lock, and ignores whether there is
   * room.
   */
  public void requireAcceptable(Caller caller, OutgoingMessage message, DefaultKey defaultKey) {
    QueueAddress address = message.queue();
    directory.withEntry(
        address,
        () -> requireProducer(caller, address),
        entry -> acceptable(caller, message, defaultKey));
  }

  private EnqueueCommand.Item acceptable(
      Caller caller, OutgoingMessage message, DefaultKey defaultKey) {
    EnqueueCommand.Item item = item(caller, RequestDecision.of(message), null, new HashMap<>());
    if (item.refusal() != null) {
      throw item.refusal();
    }
    QueuePolicy policy = store.read(item.queue()).orElseThrow(NotFoundException::new).policy();
    item.terms().forQueue(policy, defaultKey).require(policy, clock.instant());
    return item;
  }

  /**
   * Checks a message for the commit of the caller's transaction.
   *
   * @param hasChosenId false only if the id was generated for this send
   */
  public DeferredQueueWrite sendAtCommit(
      Caller caller, OutgoingMessage message, boolean hasChosenId) {
    EnqueueCommand command =
        enqueue(caller, List.of(RequestDecision.of(message)), Optional.empty());
    command.requireNotRefused();
    EnqueueCommand.Item item = command.items().get(0);
    return new DeferredQueueWrite.Send(
        item.queue(),
        command,
        policy -> command.termsFor(item, policy),
        item.body(),
        hasChosenId || message.origin() != null);
  }

  /** Checks an acknowledgement for the commit of the caller's transaction. */
  public DeferredQueueWrite acknowledgeAtCommit(
      Caller caller, QueueAddress address, DeliverySettlement delivery) {
    SettleCommand command =
        settle(
            caller,
            address,
            Settlement.ACK,
            List.of(RequestDecision.of(delivery)),
            Optional.empty());
    command.requireNotRefused();
    DeliveryTokens.Content token = command.items().get(0).token();
    return new DeferredQueueWrite.Ack(command.queue(), command, token.message(), token.fence());
  }

  /**
   * Returns the member of an atomic command that acknowledges a delivery.
   *
   * @param requestHash the hash of the whole request. It needs no key: the request has the token,
   *     which cannot be guessed
   */
  public AtomicAcknowledgement acknowledge(
      Caller caller, QueueAddress address, DeliverySettlement delivery, byte[] requestHash) {
    SettleCommand settle =
        settle(
            caller,
            address,
            Settlement.ACK,
            List.of(RequestDecision.of(delivery)),
            Optional.empty());
    SettleCommand.Item item = settle.items().get(0);
    if (item.refusal() != null) {
      throw item.refusal();
    }
    return new AtomicAcknowledgement(settle.queue(), item.token(), requestHash);
  }

  EnqueueCommand enqueue(
      Caller caller,
      List<RequestDecision<OutgoingMessage>> messages,
      Optional<ReplayOptions<List<RequestDecision<EnqueueReceipt>>>> replay) {
    BatchLimit.require(messages);
    Map<QueueAddress, RequestDecision<QueueEntry>> targets = new HashMap<>();
    return new EnqueueCommand(
        messages.stream().map(message -> item(caller, message, null, targets)).toList(),
        null,
        ignoredGroups,
        ItemOrder.NONE,
        replay);
  }

  /**
   * Returns a command that sends the copies of stored messages.
   *
   * @param senders the verified sender of each message, or null. Never pass values from a request
   */
  public ItemsCommand<EnqueueReceipt> enqueueCopies(
      Caller caller, List<OutgoingMessage> messages, List<VerifiedSender> senders) {
    Map<QueueAddress, RequestDecision<QueueEntry>> targets = new HashMap<>();
    return new EnqueueCommand(
        IntStream.range(0, messages.size())
            .mapToObj(
                i -> item(caller, RequestDecision.of(messages.get(i)), senders.get(i), targets))
            .toList(),
        null,
        ignoredGroups,
        ItemOrder.NONE,
        Optional.empty());
  }

  /**
   * Requires that a queue protects the parts that the source of a peer's forward protects. If the
   * caller may not send to the queue, it learns nothing here, and its messages are refused.
   *
   * @throws RestanteException CONFLICT if the queue protects less
   */
  public void requireProtects(Caller caller, QueueAddress queue, Protection ofSource) {
    if (access.allows(caller, Capability.QUEUE_ENQUEUE, queue)
        && !directory.require(queue).protection().includes(ofSource)) {
      throw new RestanteException(
          ErrorCode.CONFLICT,
          "%s does not protect all fields and headers that the source protects. Protect them first."
              .formatted(queue.resource()));
    }
  }

  /**
   * Returns a command that leases messages. With a selector, the caller must add the candidates.
   */
  public ReceiveCommand receive(
      Caller caller, QueueAddress queue, ReceiveRequest request, boolean waits) {
    QueueEntry entry = requireConsumer(caller, queue);
    receives.note(queue, entry.resource());
    Protection hidden =
        protectedContent.hiddenFrom(caller, queue, entry.protection(), request.complete());
    return new ReceiveCommand(entry, caller.principalId(), request, waits, hidden);
  }

  /** Throws if {@link #receive} would refuse a waiting caller now. Audits nothing. */
  public void checkWaiting(Caller caller, QueueAddress queue, ReceiveRequest request) {
    QueueEntry entry = directory.require(queue);
    if (!access.allows(caller, Capability.QUEUE_CONSUME, queue)
        || (request.complete() && !protectedContent.mayRead(caller, queue, entry.protection()))) {
      throw new NotFoundException();
    }
    receives.note(queue, entry.resource());
  }

  /** Requires that the caller of a receive that has run may still get its messages. */
  void requireStillAllowed(ReceiveCommand command) {
    access.require(
        new Caller(command.principalId()), Capability.QUEUE_CONSUME, command.queue().address());
    var unused = hiddenNow(command);
  }

  /** Returns a command that releases the messages of a receive that has run. */
  SettleCommand release(ReceiveCommand command, ReceiveCommand.Received received) {
    List<SettleCommand.Item> items =
        received.leased().stream()
            .map(LeasedMessage::message)
            .map(message -> new DeliveryTokens.Content(message.key(), message.fence()))
            .map(token -> new SettleCommand.Item(token, LeaseRecheck.UNDELIVERED, null))
            .toList();
    return new SettleCommand(received.queue(), Settlement.RELEASE, items, Optional.empty());
  }

  /** Returns a command that settles one delivery. */
  public ItemsCommand<MessageState> settle(
      Caller caller, QueueAddress queue, Settlement settlement, DeliverySettlement delivery) {
    return settle(
        caller, queue, settlement, List.of(RequestDecision.of(delivery)), Optional.empty());
  }

  SettleCommand settle(
      Caller caller,
      QueueAddress address,
      Settlement settlement,
      List<RequestDecision<DeliverySettlement>> deliveries,
      Optional<ReplayOptions<List<RequestDecision<MessageState>>>> replay) {
    BatchLimit.require(deliveries);
    QueueEntry queue = requireConsumer(caller, address);
    List<SettleCommand.Item> items = items(caller, queue, deliveries);
    if (hasInvalidToken(items)) {
      // After a restore, another node may have issued the token before this one knows the new
      // incarnation.
      directory.forget(address);
      queue = directory.require(address);
      items = items(caller, queue, deliveries);
    }
    return new SettleCommand(queue, settlement, items, replay);
  }

  /**
   * Returns commands that end the leases of a dead holder, each as a failed attempt.
   *
   * @param until no lease of the holder ends later
   */
  public List<? extends Command<?>> expireLeases(long queueId, String holder, Instant until) {
    List<SettleCommand.Item> items =
        timers.leased(queueId, until).stream()
            .filter(message -> message.status().holder().equals(holder) && !message.isMarked())
            .map(message -> new DeliveryTokens.Content(message.key(), message.fence()))
            .distinct()
            .map(token -> new SettleCommand.Item(token, EXPIRY, null))
            .toList();
    return store.entries(List.of(queueId)).stream()
        .flatMap(
            queue ->
                ListChunks.of(items, BatchLimit.MAX_ITEMS).stream()
                    .map(part -> new SettleCommand(queue, Settlement.NACK, part, Optional.empty())))
        .toList();
  }

  private List<SettleCommand.Item> items(
      Caller caller, QueueEntry queue, List<RequestDecision<DeliverySettlement>> deliveries) {
    return deliveries.stream().map(delivery -> item(caller, queue, delivery)).toList();
  }

  private static boolean hasInvalidToken(List<SettleCommand.Item> items) {
    return items.stream()
        .map(SettleCommand.Item::refusal)
        .filter(Objects::nonNull)
        .anyMatch(refusal -> refusal.code() == ErrorCode.TOKEN_INVALID);
  }

  /** Returns the deliveries for the consumer, with their tokens. */
  public DeliveryPage<Delivery> deliveries(
      ReceiveCommand command, ReceiveCommand.Received received) {
    Protection hidden = received.leased().isEmpty() ? Protection.NONE : hiddenNow(command);
    return DeliveryPage.of(
        received.leased().stream()
            .map(leased -> delivery(received.queue(), command, leased, hidden))
            .toList(),
        received.page().neededBytes(),
        command.request(),
        received.maxLeaseSeconds());
  }

  /** The caller may have lost its grant for protected parts while the command waited. */
  private Protection hiddenNow(ReceiveCommand command) {
    QueueEntry queue = command.queue();
    return command.hidden().isEmpty()
        ? protectedContent.hiddenFrom(
            new Caller(command.principalId()),
            queue.address(),
            queue.protection(),
            command.request().complete())
        : command.hidden();
  }

  private Delivery delivery(
      QueueEntry queue, ReceiveCommand receive, LeasedMessage leased, Protection hidden) {
    MessageBody body =
        hidden.isEmpty() ? leased.body() : ContentRedactor.apply(hidden, leased.body());
    QueueMessage message = leased.message();
    return new Delivery(
        message.messageId(),
        body.payload(),
        body.allHeaders(),
        message.orderingKey(),
        tokens.encrypt(queue, receive.principalId(), message),
        message.fence(),
        message.attempts(),
        message.dueAt(),
        message.generation(),
        hidden.isEmpty() ? null : hidden,
        body.contentType(),
        body.amqp(),
        message.subqueue(),
        body.verifiedSender());
  }

  /** Requires that the caller may consume from the queue. */
  public QueueEntry requireConsumer(Caller caller, QueueAddress queue) {
    access.require(caller, Capability.QUEUE_CONSUME, queue);
    return directory.require(queue);
  }

  /**
   * Checks a message and encrypts its body.
   *
   * @param sender the verified sender, or null
   * @param targets the results for the queues that the request sends to. Each queue is looked up
   *     once, and each refusal is audited once
   */
  private EnqueueCommand.Item item(
      Caller caller,
      RequestDecision<OutgoingMessage> wanted,
      VerifiedSender sender,
      Map<QueueAddress, RequestDecision<QueueEntry>> targets) {
    if (wanted.refusal() != null) {
      return refused(null, wanted.refusal());
    }
    OutgoingMessage message = wanted.result();
    MessageBody content = MessageEncryption.content(message);
    EnqueueCommand.OrderingKey key =
        message.orderingKey() == null
            ? null
            : new EnqueueCommand.OrderingKey(message.queue(), message.orderingKey());
    RequestDecision<QueueEntry> target =
        isOwnDelayedEvent(caller, message)
            ? RequestDecision.from(() -> directory.require(message.queue()))
            : targets.computeIfAbsent(
                message.queue(),
                queue -> RequestDecision.from(() -> requireProducer(caller, queue)));
    RequestDecision<byte[]> stored =
        target.then(
            queue -> {
              protectedContent.requireSender(caller, queue.address(), queue.protection(), content);
              return content.bytes();
            });
    if (stored.refusal() != null) {
      return refused(key, stored.refusal());
    }
    QueueEntry queue = target.result();
    byte[] clear = stored.result();
    EncryptedBody body =
        encryption.encrypt(queue.id(), message.messageId(), StoredSender.prepend(sender, clear));
    MessageTerms terms =
        new MessageTerms(
            message.messageId(),
            encryption.digest(queue.id(), caller.principalId(), message, clear),
            InternalAnnotations.sizeWithout(clear),
            message.orderingKey(),
            message.notBefore(),
            message.expiresAt(),
            message.origin(),
            message.origin() != null || message.amqp() != null,
            message.subqueue(),
            replacement(caller, queue, message.replaceKey()));
    AmqpMessage head = message.amqp() == null ? null : AmqpMessage.readUpToBody(message.amqp());
    // A copy keeps the property, but not the key.
    String lastValue =
        head == null || message.origin() != null || message.replaceKey() != null
            ? null
            : head.lastValueKey();
    return new EnqueueCommand.Item(
        queue,
        caller.principalId(),
        terms,
        body,
        key,
        amqpKey(message, head),
        replacement(caller, queue, lastValue),
        head != null && head.neverExpires(),
        null);
  }

  private ReplacementTerms replacement(Caller caller, QueueEntry queue, String key) {
    return key == null
        ? null
        : new ReplacementTerms(
            key,
            caller.principalId(),
            access.allows(caller, Capability.QUEUE_CANCEL, queue.address()),
            null,
            null,
            false);
  }

  /** This key is no part of the digest, so a repeated message is recognized as before. */
  private static DefaultKey amqpKey(OutgoingMessage message, AmqpMessage head) {
    if (head == null || message.orderingKey() != null) {
      return null;
    }
    String group = head.groupKey();
    if (group != null) {
      return DefaultKey.ofGroup(group);
    }
    return head.isOfJms() ? DefaultKey.NO_GROUP : null;
  }

  private static EnqueueCommand.Item refused(
      EnqueueCommand.OrderingKey key, RestanteException refusal) {
    return new EnqueueCommand.Item(null, null, null, null, key, null, null, false, refusal);
  }

  private SettleCommand.Item item(
      Caller caller, QueueEntry queue, RequestDecision<DeliverySettlement> wanted) {
    if (wanted.refusal() != null) {
      return SettleCommand.Item.refused(wanted.refusal());
    }
    RequestDecision<DeliveryTokens.Content> token =
        RequestDecision.from(
            () -> tokens.decrypt(queue, caller.principalId(), wanted.result().token()));
    return token.refusal() == null
        ? new SettleCommand.Item(token.result(), wanted.result(), null)
        : SettleCommand.Item.refused(token.refusal());
  }

  /** The grant for a topic lets the caller's own events wait for their time. */
  private boolean isOwnDelayedEvent(Caller caller, OutgoingMessage message) {
    return DelayedEvent.in(message.queue(), message.amqp())
        .filter(
            event ->
                event.sender().equals(caller)
                    && access.allows(
                        caller,
                        Capability.TOPIC_PUBLISH,
                        message.queue().domain(),
                        "topics/" + event.topic()))
        .isPresent();
  }

  private QueueEntry requireProducer(Caller caller, QueueAddress queue) {
    access.require(caller, Capability.QUEUE_ENQUEUE, queue);
    return directory.require(queue);
  }
}

package io.restante.protocol.resource;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.service.AccessControl;
import io.restante.delivery.delay.Delays;
import io.restante.engine.command.ItemOrder;
import io.restante.engine.idempotency.IdempotencyKeyHasher;
import io.restante.engine.idempotency.ReplayableRequest;
import io.restante.engine.idempotency.StoredAnswer;
import io.restante.engine.idempotency.WriteAnswer;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.error.ErrorCode;
import io.restante.error.NotFoundException;
import io.restante.error.RestanteException;
import io.restante.identifier.Address;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.Submission;
import io.restante.mailbox.service.EnvelopeCommands;
import io.restante.mailbox.service.EnvelopeService;
import io.restante.platform.database.TransactionRetry;
import io.restante.protocol.ErrorConditions;
import io.restante.queue.DeliverySettlement;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import io.restante.queue.QueuePolicy;
import io.restante.queue.service.QueueDirectory;
import io.restante.queue.service.QueueService;
import io.restante.topic.GroupAddress;
import io.restante.topic.OutgoingEvent;
import io.restante.topic.TopicAddress;
import io.restante.topic.TopicSettings;
import io.restante.topic.service.TopicReader;
import io.restante.topic.service.TopicService;
import io.restante.topic.store.TopicDirectory;
import io.restante.transaction.atomic.AtomicMembers;
import io.restante.transaction.atomic.AtomicResult;
import io.restante.transaction.atomic.AtomicService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Stores the messages of producers in queues, topics and mailboxes, and commits AMQP transactions.
 */
@ApplicationScoped
public class SendTargets {
  /** The largest envelope, and room for its properties. */
  public static final int MAX_ENVELOPE_BYTES = (4 << 20) + (64 << 10);

  /** No target takes more. */
  public static final int MAX_MESSAGE_BYTES = QueuePolicy.LARGEST_PAYLOAD_LIMIT;

  private static final int COMMITTED = 200;
  private static final int REFUSED = 409;

  @Inject private AccessControl access;
  @Inject private QueueService queues;
  @Inject private QueueDirectory queueDirectory;
  @Inject private TopicService topics;
  @Inject private TopicDirectory topicDirectory;
  @Inject private TopicReader topicReader;
  @Inject private EnvelopeService envelopes;
  @Inject private EnvelopeCommands envelopeCommands;
  @Inject private Delays delays;
  @Inject private TransactionRetry retry;
  @Inject private AtomicService atomic;
  @Inject private IdempotencyKeyHasher keys;

  /** Requires that a target exists, and that the caller may send to it. Usually reads no row. */
  public void require(Caller caller, Address target) {
    access.require(caller, capability(target), target);
    if (target instanceof QueueAddress queue) {
      queueDirectory.require(queue);
    } else if (target instanceof TopicAddress topic) {
      topicDirectory.require(topic);
    } else {
      envelopeCommands.requireSubmitter(caller, (MailboxAddress) target);
    }
  }

  public boolean allows(Caller caller, Address target) {
    return access.allows(caller, capability(target), target);
  }

  /** Returns the size of the largest message that a target takes now. */
  public int largest(Address target) {
    if (target instanceof QueueAddress queue) {
      return queues.policy(queue).payloadLimitBytes();
    }
    return target instanceof TopicAddress topic
        ? topicReader.settings(topic).payloadLimitBytes()
        : MAX_ENVELOPE_BYTES;
  }

  /** See {@link Delays#messageFor}. */
  public OutgoingMessage delay(Caller caller, OutgoingEvent event, Instant due, Instant expiresAt) {
    try {
      return retry.call(() -> delays.messageFor(caller, event, due, expiresAt));
    } catch (NotFoundException missing) {
      throw AmqpAddresses.named(missing, List.of(AmqpAddresses.of(event.topic())));
    }
  }

  /**
   * Stores messages that {@linkplain InboundMessage#fitsWith fit together}. Each has its own
   * result.
   */
  public CompletionStage<List<? extends RequestDecision<?>>> send(
      Caller caller, List<InboundMessage> items) {
    InboundMessage first = items.get(0);
    if (first.message() != null) {
      return queues
          .enqueue(
              caller,
              InboundMessage.all(items, InboundMessage::message),
              ItemOrder.of(false, items, SendTargets::targetOf, SendTargets::replaceKeyOf),
              Optional.empty())
          .thenApply(WriteAnswer::outcome);
    }
    if (first.event() != null) {
      return topics
          .publish(
              caller,
              InboundMessage.all(items, InboundMessage::event),
              ItemOrder.NONE,
              Optional.empty())
          .thenApply(WriteAnswer::outcome);
    }
    return envelopes
        .submit(
            caller,
            InboundMessage.all(items, InboundMessage::envelope),
            ItemOrder.of(false, items, SendTargets::targetOf, SendTargets::replaceKeyOf),
            Optional.empty())
        .thenApply(WriteAnswer::outcome);
  }

  private static String targetOf(InboundMessage item) {
    return AmqpAddresses.of(item.target());
  }

  private static String replaceKeyOf(InboundMessage item) {
    return item.envelope() == null ? item.message().replaceKey() : item.envelope().replaceKey();
  }

  /**
   * Runs a transaction as one atomic command. Fails with its refusal. It can be repeated: messages
   * are recognized by their ids, and an acknowledged message keeps the id of the transaction. Only
   * events of groups need a stored answer.
   *
   * @param id 16 random bytes
   */
  public CompletionStage<Void> commit(
      Caller caller, byte[] id, List<Acknowledgement> acks, List<InboundMessage> items) {
    AtomicMembers members =
        new AtomicMembers(
            acks.stream().map(ack -> RequestDecision.of(ack.member(id))).toList(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            InboundMessage.all(items, InboundMessage::event),
            InboundMessage.all(items, InboundMessage::message),
            InboundMessage.all(items, InboundMessage::envelope),
            Optional.empty(),
            false);
    boolean needsKey =
        !acks.isEmpty() && acks.stream().allMatch(ack -> ack.source() instanceof GroupAddress);
    return atomic
        .run(caller, members, needsKey ? Optional.of(replay(caller, id)) : Optional.empty())
        .thenAccept(answer -> requireCommitted(answer, items));
  }

  /** A delivery of a queue or a group that a transaction acknowledges. */
  public record Acknowledgement(Address source, String token) {
    private AtomicMembers.Ack member(byte[] transaction) {
      DeliverySettlement delivery = DeliverySettlement.of(token);
      return source instanceof QueueAddress queue
          ? new AtomicMembers.Ack(queue, null, delivery, transaction)
          : new AtomicMembers.Ack(null, (GroupAddress) source, delivery, transaction);
    }
  }

  static RestanteException noTarget() {
    return ErrorConditions.unsupported("A group takes no messages. Send them to its topic.");
  }

  private static void requireCommitted(
      WriteAnswer<AtomicResult> answer, List<InboundMessage> items) {
    if (answer.outcome() instanceof AtomicResult.Refused refused) {
      throw withMessageId(refused, items);
    }
    if (answer.replayed() && answer.stored().status() != COMMITTED) {
      throw new RestanteException(ErrorCode.CONFLICT, "A member of the transaction was refused.");
    }
  }

  /**
   * The refusal of a mailbox names neither the mailbox nor the envelope, and a transaction may send
   * to many. The caller adds the addresses to a {@link NotFoundException}.
   */
  private static RestanteException withMessageId(
      AtomicResult.Refused refused, List<InboundMessage> items) {
    RestanteException reason = refused.reason();
    List<RequestDecision<Submission>> sent = InboundMessage.all(items, InboundMessage::envelope);
    for (int i = 0; i < sent.size() && !(reason instanceof NotFoundException); i++) {
      if (refused.members().contains(new AtomicResult.Refusal("envelopes[" + i + "]", reason))) {
        return new RestanteException(
            reason.code(),
            "%s The refused message has the id %s."
                .formatted(reason.getMessage(), sent.get(i).result().messageId()),
            reason.retryAfter().orElse(null));
      }
    }
    return reason;
  }

  private ReplayableRequest<AtomicResult> replay(Caller caller, byte[] id) {
    IdempotencyKeyHasher.Fingerprints request =
        new IdempotencyKeyHasher.Fingerprints() {
          @Override
          public byte[] sorted() {
            return id;
          }

          @Override
          public byte[] asSent() {
            return id;
          }
        };
    return new ReplayableRequest<>(
        keys.derive(caller, "", "AMQP commit", HexFormat.of().formatHex(id), request),
        result ->
            new StoredAnswer(
                result instanceof AtomicResult.Refused ? REFUSED : COMMITTED, new byte[0]));
  }

  /** Returns the capability that a sender needs. */
  public static Capability capability(Address target) {
    if (target instanceof GroupAddress) {
      throw noTarget();
    }
    if (target instanceof QueueAddress) {
      return Capability.QUEUE_ENQUEUE;
    }
    return target instanceof TopicAddress ? Capability.TOPIC_PUBLISH : Capability.MAILBOX_SUBMIT;
  }

  /** Returns true if a queue or topic would have room for some messages if it were empty. */
  public boolean couldTake(Address target, long messages, long bytes) {
    if (target instanceof QueueAddress queue) {
      QueuePolicy policy = queues.policy(queue);
      return messages <= policy.maxStoredMessages() && bytes <= policy.maxStoredBytes();
    }
    TopicSettings settings = topicReader.settings((TopicAddress) target);
    return messages <= settings.maxEvents() && bytes <= settings.maxBytes();
  }
}

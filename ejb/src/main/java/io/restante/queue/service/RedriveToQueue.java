package io.restante.queue.service;

import io.restante.access.audit.AuditEntry;
import io.restante.engine.body.AmqpBodies;
import io.restante.engine.body.MessageBody;
import io.restante.engine.command.Command;
import io.restante.engine.command.ItemsCommand;
import io.restante.engine.command.UnitOfWork;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.engine.resource.ResourceId;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.queue.EnqueueReceipt;
import io.restante.queue.MessageOrigin;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import io.restante.queue.VerifiedSender;
import io.restante.queue.message.MessageVersion;
import io.restante.queue.message.QueueMessage;
import io.restante.queue.store.ProducerMessageId;
import io.restante.queue.store.QueueEntry;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Redrives dead letters to another queue. A message is sent to the target, and cancelled in its own
 * queue. Both queues are locked, so a crash leaves each message in one of them.
 */
public final class RedriveToQueue {
  private final UnitOfWork work;
  private final LockedQueues queues;
  private final LockedQueue source;
  private final QueueEntry target;
  private final BiFunction<OutgoingMessage, VerifiedSender, ItemsCommand<EnqueueReceipt>> sends;

  private RedriveToQueue(UnitOfWork work, TwoQueueCommand<?> command) {
    this.work = work;
    this.queues = LockedQueues.of(work);
    this.source = queues.queue(command.source());
    this.target = command.target();
    this.sends = command.sends();
    // A protection may have changed while the command has waited for its locks.
    queues
        .find(target)
        .map(locked -> locked.withProtection(target))
        .ifPresent(present -> present.requireProtectionOf(source.withProtection(command.source())));
  }

  /**
   * A command that moves messages in the caller's transaction. It fails with CONFLICT if the target
   * protects less than the source.
   *
   * @param sends returns the command for a copy, which checks the grants for the target
   */
  record TwoQueueCommand<T>(
      QueueEntry source,
      QueueEntry target,
      BiFunction<OutgoingMessage, VerifiedSender, ItemsCommand<EnqueueReceipt>> sends,
      Function<RedriveToQueue, T> change)
      implements Command<T> {
    @Override
    public Collection<ResourceId> resources() {
      return List.of(source.resource(), target.resource());
    }

    @Override
    public void declare(UnitOfWork work) {
      LockedQueues.of(work).expect(source);
      LockedQueues.of(work).expect(target);
    }

    @Override
    public T execute(UnitOfWork work) {
      return change.apply(new RedriveToQueue(work, this));
    }
  }

  public LockedQueue source() {
    return source;
  }

  void audit(AuditEntry entry) {
    work.auditChange(entry);
  }

  /** Reads which ids of these messages the target has. {@link #move} requires this. */
  public void prepare(List<QueueMessage> messages) {
    queues.readSent(
        messages.stream()
            .map(message -> new ProducerMessageId(target.id(), message.messageId()))
            .toList());
  }

  /**
   * Moves a parked message. Returns it as it stays in its own queue.
   *
   * @param notBefore the target does not deliver the copy before this time. Null for at once
   * @throws RestanteException as a redrive or a send does. Then nothing was changed
   */
  public QueueMessage move(QueueMessage parked, MessageVersion expected, Instant notBefore) {
    QueueMessage message = source.actions().redrivable(parked);
    message.requireRedrivable(expected, source.now());
    if (message.hops() >= MessageOrigin.MAX_HOPS) {
      throw new RestanteException(
          ErrorCode.CONFLICT, "The message was moved or forwarded 8 times, which is the limit.");
    }
    MessageBody stored = queues.content(message);
    MessageBody content = message.expiresAt() == null ? AmqpBodies.withoutExpiry(stored) : stored;
    OutgoingMessage copy =
        new OutgoingMessage(
            target.address(),
            message.messageId(),
            content.payload(),
            content.headers(),
            message.orderingKey(),
            notBefore,
            message.expiresAt(),
            message.originIn(source.createdAt()),
            content.contentType(),
            content.amqp(),
            message.subqueue(),
            null);
    send(work, sends.apply(copy, stored.verifiedSender()), target.address(), message);
    // If the counters of the source prove wrong, the copy must not be committed.
    return queues.decide(() -> source.actions().moved(parked));
  }

  /**
   * Runs the send of a redrive. The new message gets the next generation, which tells it from a
   * duplicate of the original.
   *
   * @throws RestanteException if the target refuses it. Then nothing was changed
   */
  public static void send(
      UnitOfWork work,
      ItemsCommand<EnqueueReceipt> send,
      QueueAddress target,
      QueueMessage original) {
    RequestDecision<EnqueueReceipt> sent = send.execute(work).get(0);
    if (sent.refusal() != null) {
      throw refusedBy(target, sent.refusal());
    }
    if (!sent.result().duplicate()) {
      EnqueueCommand.Item item = ((EnqueueCommand) send).items().get(0);
      LockedQueues queues = LockedQueues.of(work);
      queues
          .queue(item.queue())
          .recorder()
          .addedByRedrive(queues.sent(item.id()).orElseThrow(), original);
    }
  }

  /** Names the target in a refusal, because the caller would take it for one of the source. */
  public static RestanteException refusedBy(QueueAddress target, RestanteException refusal) {
    return new RestanteException(
        refusal.code(),
        "The move to the queue %s is refused: %s".formatted(target.queue(), refusal.getMessage()),
        refusal.retryAfter().orElse(null));
  }
}

package io.restante.queue.service;

import io.restante.engine.command.SingleItemCommand;
import io.restante.engine.command.UnitOfWork;
import io.restante.engine.resource.ResourceId;
import io.restante.queue.MessageState;
import io.restante.queue.message.QueueMessage;
import io.restante.queue.store.QueueEntry;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * The member of an atomic command that acknowledges a delivery. The message keeps the digest of the
 * command, so that a repetition needs no stored answer.
 */
public final class AtomicAcknowledgement implements SingleItemCommand<MessageState> {
  private static final int DIGEST_BYTES = 16;

  private final QueueEntry queue;
  private final DeliveryTokens.Content token;
  private final byte[] digest;

  AtomicAcknowledgement(QueueEntry queue, DeliveryTokens.Content token, byte[] requestHash) {
    this.queue = queue;
    this.token = token;
    this.digest = Arrays.copyOf(requestHash, DIGEST_BYTES);
  }

  @Override
  public Collection<ResourceId> resources() {
    return List.of(queue.resource());
  }

  @Override
  public void declare(UnitOfWork work) {
    LockedQueues queues = LockedQueues.of(work);
    queues.expect(queue);
    queues.expectMessages(List.of(token.message()));
  }

  /** Returns when the same atomic command was committed, if it was. */
  public Optional<Instant> committedAt(UnitOfWork work) {
    return LockedQueues.of(work)
        .message(token.message())
        .filter(message -> Arrays.equals(message.finishedBy(), digest))
        .map(QueueMessage::finishedAt);
  }

  @Override
  public MessageState decide(UnitOfWork work) {
    LockedQueues queues = LockedQueues.of(work);
    LockedQueue locked = queues.queue(queue);
    locked.requireIncarnation(queue);
    return queues.decide(
        () ->
            locked
                .leases()
                .acknowledge(queues.requireDelivered(token.message()), token.fence(), digest));
  }
}

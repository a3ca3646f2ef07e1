package io.restante.adapter;

import io.restante.engine.command.DelegatingCommand;
import io.restante.engine.command.ItemsCommand;
import io.restante.engine.command.UnitOfWork;
import io.restante.engine.command.prepared.PendingWrite;
import io.restante.engine.command.prepared.PrepareCommand;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.error.NotFoundException;
import io.restante.error.RestanteException;
import io.restante.error.ValidationFailedException;
import io.restante.identifier.Address;
import io.restante.protocol.resource.TemporaryResources;
import io.restante.queue.intake.DeferredQueueWrite;
import io.restante.queue.service.PreparedQueueWrites;
import java.time.Instant;
import java.util.Objects;
import java.util.function.Function;

/**
 * One send or acknowledgement of an application, in the forms that the commit paths need. As a
 * command, it throws the refusal of its resource, unless the operation no longer matters.
 *
 * @param expiresAt null if the operation does not expire
 * @param atCommit the same for a queue, which may need no lock; or null for other resources
 * @param pending the same for a {@linkplain io.restante.engine.prepared.PreparedCommit prepared
 *     commit}
 * @param hasKey whether it is a send whose key or mailbox gives it an order
 * @param label tells an application which of its sends was refused
 */
record TransactedOperation(
    ItemsCommand<?> command,
    Address resource,
    Instant expiresAt,
    DeferredQueueWrite atCommit,
    PendingWrite pending,
    boolean hasKey,
    SendLabel label)
    implements DelegatingCommand<Void>, PrepareCommand.Write {
  static TransactedOperation ofQueue(DeferredQueueWrite write, Instant expiresAt, boolean hasKey) {
    return new TransactedOperation(
        write.command(),
        write.queue().address(),
        expiresAt,
        write,
        PreparedQueueWrites.of(write),
        hasKey,
        SendLabel.NONE);
  }

  /** Throws a refusal that is clear before the transaction. */
  static TransactedOperation of(
      ItemsCommand<?> command,
      Address resource,
      Function<ItemsCommand<?>, PendingWrite> pending,
      boolean hasKey) {
    command.requireNotRefused();
    return new TransactedOperation(
        command, resource, null, null, pending.apply(command), hasKey, SendLabel.NONE);
  }

  /**
   * @param id null if the producer has disabled ids
   */
  TransactedOperation withJmsMessageId(Object id) {
    return with(new SendLabel(label.number(), Objects.toString(id, null)));
  }

  TransactedOperation numbered(int number) {
    return with(new SendLabel(number, label.jmsMessageId()));
  }

  private TransactedOperation with(SendLabel other) {
    return new TransactedOperation(command, resource, expiresAt, atCommit, pending, hasKey, other);
  }

  @Override
  public Void execute(UnitOfWork work) {
    RestanteException refusal =
        RequestDecision.from(() -> command.execute(work).get(0).require()).refusal();
    if (refusal != null) {
      refuse(refusal, work.now());
    }
    return null;
  }

  @Override
  public void refuse(RestanteException refusal, Instant now) {
    if (!isWithoutEffect(refusal, now)) {
      throw new ItemRefusal(resource, label, refusal);
    }
  }

  boolean isSend() {
    return command.phase() != Phase.SETTLE;
  }

  /**
   * A message may expire before the commit, and find its queue full. And an application may close
   * its connection before the commit, which deletes its temporary resources.
   */
  private boolean isWithoutEffect(RestanteException refusal, Instant now) {
    return refusal instanceof ValidationFailedException invalid
        ? invalid.field().equals("expiresAt") && expiresAt != null && !expiresAt.isAfter(now)
        : refusal instanceof NotFoundException && TemporaryResources.hasTemporaryName(resource);
  }
}

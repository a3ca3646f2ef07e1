package io.restante.adapter;

import io.restante.command.Delegating;
import io.restante.command.ItemsCommand;
import io.restante.command.UnitOfWork;
import io.restante.command.prepared.PendingWrite;
import io.restante.command.prepared.PrepareCommand;
import io.restante.error.NotFoundException;
import io.restante.error.RestanteException;
import io.restante.error.ValidationFailedException;
import io.restante.identifier.Address;
import io.restante.pipeline.Decision;
import io.restante.protocol.resource.TemporaryResources;
import io.restante.queue.intake.AtCommit;
import io.restante.queue.service.QueueParts;
import java.time.Instant;
import java.util.function.Function;

/**
 * A command for one send or acknowledgement of an application. It throws the refusal of its item,
 * unless the item no longer matters.
 *
 * @param expiresAt null if the item does not expire
 * @param atCommit the same for a queue, which may need no lock; or null for other resources
 * @param pending the same for a prepared commit
 * @param hasKey whether it is a send whose key or mailbox gives it an order
 */
record OneItem(
    ItemsCommand<?> command,
    Address resource,
    Instant expiresAt,
    AtCommit atCommit,
    PendingWrite pending,
    boolean hasKey)
    implements Delegating<Void>, PrepareCommand.Write {
  static OneItem ofQueue(AtCommit write, Instant expiresAt, boolean hasKey) {
    return new OneItem(
        write.command(), write.queue().address(), expiresAt, write, QueueParts.of(write), hasKey);
  }

  /** Throws a refusal that is clear before the transaction. */
  static OneItem of(
      ItemsCommand<?> command,
      Address resource,
      Function<ItemsCommand<?>, PendingWrite> pending,
      boolean hasKey) {
    command.requireNotRefused();
    return new OneItem(command, resource, null, null, pending.apply(command), hasKey);
  }

  @Override
  public Void execute(UnitOfWork work) {
    RestanteException refusal =
        Decision.from(() -> command.execute(work).get(0).require()).refusal();
    if (refusal != null) {
      refuse(refusal, work.now());
    }
    return null;
  }

  @Override
  public void refuse(RestanteException refusal, Instant now) {
    if (!isWithoutEffect(refusal, now)) {
      throw new ItemRefusal(resource, refusal);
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

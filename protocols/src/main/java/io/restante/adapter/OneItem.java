package io.restante.adapter;

import io.restante.command.Delegating;
import io.restante.command.ItemsCommand;
import io.restante.command.UnitOfWork;
import io.restante.error.NotFoundException;
import io.restante.error.RestanteException;
import io.restante.error.ValidationFailedException;
import io.restante.identifier.Address;
import io.restante.pipeline.Decision;
import io.restante.protocol.resource.TemporaryResources;
import io.restante.queue.intake.AtCommit;
import java.time.Instant;

/**
 * A command for one send or acknowledgement of an application. It throws the refusal of its item,
 * unless the item no longer matters.
 *
 * @param expiresAt null if the item does not expire
 * @param atCommit the same for a queue, which may need no lock; or null for other resources
 */
record OneItem(ItemsCommand<?> command, Address resource, Instant expiresAt, AtCommit atCommit)
    implements Delegating<Void> {
  static OneItem ofQueue(AtCommit write, Instant expiresAt) {
    return new OneItem(write.command(), write.queue().address(), expiresAt, write);
  }

  /** Throws a refusal that is clear before the transaction. */
  static OneItem of(ItemsCommand<?> command, Address resource) {
    OneItem item = new OneItem(command, resource, null, null);
    item.requireNotRefused();
    return item;
  }

  @Override
  public Void execute(UnitOfWork work) {
    RestanteException refusal =
        Decision.from(() -> command.execute(work).get(0).require()).refusal();
    if (refusal != null && !isWithoutEffect(refusal, work.now())) {
      throw new ItemRefusal(resource, refusal);
    }
    return null;
  }

  /**
   * A message may expire before the commit. And an application may close its connection before the
   * commit, which deletes its temporary resources.
   */
  private boolean isWithoutEffect(RestanteException refusal, Instant now) {
    return refusal instanceof ValidationFailedException invalid
        ? invalid.field().equals("expiresAt") && expiresAt != null && !expiresAt.isAfter(now)
        : refusal instanceof NotFoundException && TemporaryResources.hasTemporaryName(resource);
  }
}

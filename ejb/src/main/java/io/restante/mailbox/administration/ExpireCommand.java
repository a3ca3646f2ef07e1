package io.restante.mailbox.administration;

import io.restante.engine.command.UnitOfWork;
import io.restante.engine.pipeline.RequestSize;
import io.restante.mailbox.service.LockedMailboxes;
import io.restante.mailbox.service.MailboxCommand;
import io.restante.mailbox.store.Identity;
import java.util.List;

/**
 * A command that removes expired envelopes of a mailbox, and returns how many. It only declares
 * them, because {@link LockedMailboxes} removes the expired ones among all that a batch names. It
 * runs in the same lanes as other writes, so it never competes with this node for the row lock.
 */
record ExpireCommand(long mailboxId, List<Identity> envelopes) implements MailboxCommand<Integer> {
  @Override
  public RequestSize size() {
    return new RequestSize(envelopes.size(), envelopes.size() * DEFAULT_SIZE.bytes());
  }

  /** Returns false, because the next run of the timer tries again. */
  @Override
  public boolean waitsForLocks() {
    return false;
  }

  @Override
  public void declare(UnitOfWork work) {
    envelopes.forEach(LockedMailboxes.of(work)::expect);
  }

  @Override
  public Integer execute(UnitOfWork work) {
    return (int) envelopes.stream().filter(LockedMailboxes.of(work)::hasExpired).count();
  }
}

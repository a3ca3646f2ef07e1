package io.restante.mailbox.administration;

import io.restante.engine.command.UnitOfWork;
import io.restante.engine.pipeline.RequestSize;
import io.restante.mailbox.service.LockedMailboxes;
import io.restante.mailbox.service.MailboxCommand;
import io.restante.mailbox.store.Mailbox;

/**
 * A command that removes at most {@code limit} expired envelopes of a mailbox. It runs in the same
 * lanes as other writes, so it never competes with writes of this node for the row lock.
 */
record ExpireCommand(long mailboxId, int limit) implements MailboxCommand<Integer> {
  private static final int BYTES = 256;

  @Override
  public RequestSize size() {
    return new RequestSize(limit, BYTES);
  }

  /** Returns false, because the next run of the timer tries again. */
  @Override
  public boolean waitsForLocks() {
    return false;
  }

  @Override
  public Integer execute(UnitOfWork work) {
    LockedMailboxes mailboxes = LockedMailboxes.of(work);
    Mailbox mailbox = mailboxes.mailbox(mailboxId);
    int expired = mailboxes.sweepExpired(mailbox, limit);
    return expired < limit
        ? expired + mailboxes.sweepQuarantine(mailbox, limit - expired)
        : expired;
  }
}

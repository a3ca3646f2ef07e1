package io.restante.mailbox.administration;

import io.restante.engine.command.UnitOfWork;
import io.restante.engine.pipeline.RequestSize;
import io.restante.mailbox.service.LockedMailboxes;
import io.restante.mailbox.service.MailboxCommand;

/** A command that removes at most {@code limit} expired envelopes from a mailbox's quarantine. */
record ExpireQuarantineCommand(long mailboxId, int limit) implements MailboxCommand<Integer> {
  @Override
  public RequestSize size() {
    return new RequestSize(limit, 0);
  }

  /** Returns false, because the next run of the timer tries again. */
  @Override
  public boolean waitsForLocks() {
    return false;
  }

  @Override
  public Integer execute(UnitOfWork work) {
    LockedMailboxes mailboxes = LockedMailboxes.of(work);
    return mailboxes.sweepQuarantine(mailboxes.mailbox(mailboxId), limit);
  }
}

package io.restante.mailbox.service;

import io.restante.engine.command.UnitOfWork;
import io.restante.engine.idempotency.ReplayOptions;
import io.restante.engine.pipeline.RequestSize;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.PendingEnvelope;
import io.restante.mailbox.store.Mailbox;
import io.restante.mailbox.store.PageByteLimit;
import io.restante.mailbox.store.StoredEnvelope;
import java.util.List;
import java.util.Optional;

/**
 * A command that returns the oldest envelopes of a mailbox and commits them.
 *
 * @param access refuses a caller whose access has ended while the command waited. It runs before
 *     the commit, because a later refusal would lose the envelopes
 */
record DrainCommand(
    MailboxAddress address,
    long mailboxId,
    int limit,
    Runnable access,
    Optional<ReplayOptions<List<PendingEnvelope>>> replay)
    implements MailboxCommand<List<PendingEnvelope>> {
  private static final int BYTES = 256;

  @Override
  public RequestSize size() {
    return new RequestSize(limit, BYTES);
  }

  @Override
  public List<PendingEnvelope> execute(UnitOfWork work) {
    LockedMailboxes mailboxes = LockedMailboxes.of(work);
    Mailbox mailbox = mailboxes.mailbox(mailboxId);
    List<StoredEnvelope> oldest = PageByteLimit.DRAIN.cut(mailboxes.oldest(mailbox, limit));
    if (oldest.isEmpty()) {
      return List.of();
    }
    access.run();
    List<PendingEnvelope> taken = mailboxes.open(address, oldest);
    oldest.stream().map(StoredEnvelope::head).forEach(mailboxes::commit);
    return taken;
  }
}

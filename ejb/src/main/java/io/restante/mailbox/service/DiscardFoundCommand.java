package io.restante.mailbox.service;

import io.restante.engine.command.UnitOfWork;
import io.restante.mailbox.DiscardReason;
import io.restante.mailbox.store.EnvelopeHead;
import io.restante.mailbox.store.Tombstone;
import java.util.List;

/**
 * A command that discards envelopes which were found without a lock, as far as they are still
 * pending. It reads no bodies, so it also discards damaged envelopes. Returns how many it has
 * discarded.
 */
public record DiscardFoundCommand(long mailboxId, List<EnvelopeHead> found, DiscardReason reason)
    implements MailboxCommand<Integer> {

  @Override
  public void declare(UnitOfWork work) {
    found.forEach(envelope -> LockedMailboxes.of(work).expect(envelope.identity()));
  }

  @Override
  public Integer execute(UnitOfWork work) {
    LockedMailboxes mailboxes = LockedMailboxes.of(work);
    mailboxes.mailbox(mailboxId);
    // If an envelope has expired since the search, a later one may have its identity.
    List<EnvelopeHead> pending =
        found.stream()
            .flatMap(
                seen ->
                    mailboxes
                        .pending(seen.identity())
                        .filter(head -> head.sequence() == seen.sequence())
                        .stream())
            .toList();
    pending.forEach(
        head ->
            mailboxes.finalizeWith(
                head, Tombstone.discarded(head, reason, mailboxes.time().laterTime())));
    return pending.size();
  }
}

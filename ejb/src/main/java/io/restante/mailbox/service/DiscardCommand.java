package io.restante.mailbox.service;

import io.restante.engine.command.UnitOfWork;
import io.restante.engine.idempotency.ReplayOptions;
import io.restante.error.NotFoundException;
import io.restante.mailbox.DiscardReason;
import io.restante.mailbox.DiscardReceipt;
import io.restante.mailbox.DiscardStatus;
import io.restante.mailbox.EnvelopeIdentity;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.store.EnvelopeDecryption;
import io.restante.mailbox.store.EnvelopeHead;
import io.restante.mailbox.store.Identity;
import io.restante.mailbox.store.Tombstone;
import java.util.List;
import java.util.Optional;

/** A command that discards one envelope. */
record DiscardCommand(
    MailboxAddress mailbox,
    long mailboxId,
    EnvelopeIdentity envelope,
    DiscardReason reason,
    Optional<ReplayOptions<DiscardReceipt>> replay)
    implements MailboxCommand<DiscardReceipt> {
  @Override
  public void declare(UnitOfWork work) {
    LockedMailboxes.of(work).expectToFinalize(mailbox, List.of(Identity.of(mailboxId, envelope)));
  }

  @Override
  public DiscardReceipt execute(UnitOfWork work) {
    LockedMailboxes mailboxes = LockedMailboxes.of(work);
    mailboxes.mailbox(mailboxId);
    Identity identity = Identity.of(mailboxId, envelope);
    Optional<Tombstone> tombstone =
        mailboxes.tombstone(identity).filter(found -> !found.isExpiry());
    if (tombstone.isPresent()) {
      return new DiscardReceipt(
          tombstone.get().isCommitted()
              ? DiscardStatus.ALREADY_COMMITTED
              : DiscardStatus.ALREADY_DISCARDED,
          false);
    }
    Optional<EnvelopeHead> quarantined = mailboxes.quarantined(identity);
    EnvelopeHead head =
        mailboxes.pending(identity).or(() -> quarantined).orElseThrow(NotFoundException::new);
    if (quarantined.isPresent() || mailboxes.isDamaged(head)) {
      throw EnvelopeDecryption.storageDamaged(List.of(head.sequence()));
    }
    boolean queued =
        mailboxes.finalizeWith(
            head, Tombstone.discarded(head, reason, mailboxes.time().laterTime()));
    return new DiscardReceipt(DiscardStatus.DISCARDED, queued);
  }
}

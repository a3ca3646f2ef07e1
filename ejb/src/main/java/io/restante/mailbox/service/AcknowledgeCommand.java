package io.restante.mailbox.service;

import io.restante.engine.command.UnitOfWork;
import io.restante.engine.idempotency.ReplayOptions;
import io.restante.engine.pipeline.RequestSize;
import io.restante.mailbox.AcknowledgeResult;
import io.restante.mailbox.EnvelopeIdentity;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.store.EnvelopeHead;
import io.restante.mailbox.store.Identity;
import io.restante.mailbox.store.Tombstone;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A command that commits envelopes of one mailbox. Each envelope has its own result.
 *
 * @param isSilent whether the senders get no acknowledgement envelopes
 */
record AcknowledgeCommand(
    MailboxAddress mailbox,
    long mailboxId,
    List<EnvelopeIdentity> envelopes,
    boolean isSilent,
    Optional<ReplayOptions<List<AcknowledgeResult>>> replay)
    implements MailboxCommand<List<AcknowledgeResult>> {
  private static final int ITEM_BYTES = 256;

  @Override
  public RequestSize size() {
    return new RequestSize(envelopes.size(), (long) ITEM_BYTES * envelopes.size());
  }

  @Override
  public void declare(UnitOfWork work) {
    LockedMailboxes.of(work).expectToFinalize(mailbox, identities());
  }

  /**
   * Returns false if an envelope is damaged. A retry runs again, because an administrator may have
   * restored the body.
   */
  @Override
  public boolean isDecided(List<AcknowledgeResult> results) {
    return !results.contains(AcknowledgeResult.STORAGE_DAMAGED);
  }

  /**
   * Commits the envelopes. If this node lacks the key of one, it commits none, so that a retry can
   * run on another node.
   */
  @Override
  public List<AcknowledgeResult> execute(UnitOfWork work) {
    LockedMailboxes mailboxes = LockedMailboxes.of(work);
    mailboxes.mailbox(mailboxId);
    identities().forEach(identity -> mailboxes.pending(identity).ifPresent(mailboxes::isDamaged));
    return identities().stream().map(identity -> decide(mailboxes, identity)).toList();
  }

  private List<Identity> identities() {
    return envelopes.stream().map(envelope -> Identity.of(mailboxId, envelope)).toList();
  }

  private AcknowledgeResult decide(LockedMailboxes mailboxes, Identity identity) {
    Optional<Tombstone> tombstone =
        mailboxes.tombstone(identity).filter(found -> !found.isExpiry());
    if (tombstone.isPresent()) {
      return tombstone.get().isCommitted()
          ? AcknowledgeResult.ALREADY_COMMITTED
          : AcknowledgeResult.ALREADY_DISCARDED;
    }
    Optional<EnvelopeHead> pending = mailboxes.pending(identity);
    if (pending.isEmpty()) {
      return mailboxes.quarantined(identity).isPresent()
          ? AcknowledgeResult.STORAGE_DAMAGED
          : AcknowledgeResult.NOT_FOUND;
    }
    EnvelopeHead head = pending.get();
    if (mailboxes.isDamaged(head)) {
      return AcknowledgeResult.STORAGE_DAMAGED;
    }
    Instant now = mailboxes.time().laterTime();
    mailboxes.finalizeWith(
        head, isSilent ? Tombstone.silent(head, now) : Tombstone.committed(head, now));
    return AcknowledgeResult.COMMITTED;
  }
}

package io.restante.mailbox.administration;

import io.restante.access.Caller;
import io.restante.access.audit.AuditEntry;
import io.restante.access.audit.AuditTrail;
import io.restante.engine.command.CommandTransaction;
import io.restante.engine.resource.ResourceKind;
import io.restante.error.ErrorCode;
import io.restante.error.NotFoundException;
import io.restante.error.RestanteException;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.service.LockedMailboxes;
import io.restante.mailbox.service.MailboxChange;
import io.restante.mailbox.store.EnvelopeDecryption;
import io.restante.mailbox.store.EnvelopeHead;
import io.restante.mailbox.store.PendingEnvelopeStore;
import io.restante.mailbox.store.QuarantineStore;
import io.restante.mailbox.store.QuarantinedEnvelope;
import io.restante.mailbox.store.StoredEnvelope;
import io.restante.platform.change.ChangeLog;
import io.restante.platform.precondition.Precondition;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;

/**
 * The quarantine for envelopes with damaged bodies, which would block their mailbox. Only
 * administrators of the domain may use it, and each change is audited.
 *
 * <p>A quarantined envelope:
 *
 * <ul>
 *   <li>is neither read nor finalized, and takes no room in the mailbox
 *   <li>keeps its identity, so that a repeated submit is a duplicate
 *   <li>expires and is replaced like any other envelope
 *   <li>returns to its old sequence when it is released. Cursors and streams then begin again
 * </ul>
 *
 * <p>Order of locks: the row of the mailbox, the rows of the envelope in both tables, audit, and
 * for a release the change log. A crash leaves the envelope in one of the two tables, with the
 * right counters.
 */
@Stateless
public class QuarantineService {
  @Inject private SeenMailboxes seen;
  @Inject private ChangeLog changes;
  @Inject private PendingEnvelopeStore pending;
  @Inject private EnvelopeDecryption decryption;
  @Inject private QuarantineStore quarantine;
  @Inject private AuditTrail audit;
  @Inject private CommandTransaction transaction;
  @Inject private Clock clock;

  /**
   * Quarantines a pending envelope. If it is quarantined already, nothing changes.
   *
   * @throws RestanteException CONFLICT if the envelope is not damaged; UNAVAILABLE if this node
   *     lacks its key
   */
  public QuarantinedEnvelope add(
      Caller caller, MailboxAddress address, long sequence, Precondition precondition) {
    long id = seen.requireId(caller, address, precondition);
    Instant now = clock.instant();
    change(
        id,
        mailboxes -> {
          List<QuarantinedEnvelope> present = quarantine.list(id, sequence - 1, now, 1);
          if (present.isEmpty() || present.get(0).sequence() != sequence) {
            EnvelopeHead envelope = damaged(address, id, sequence, now);
            quarantine.add(envelope, now);
            mailboxes.removePending(envelope);
            record(caller, address, "envelope.quarantine", sequence);
          }
        });
    return quarantine.list(id, sequence - 1, now, 1).get(0);
  }

  /** Returns quarantined envelopes above a sequence. */
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public QuarantinePage page(Caller caller, MailboxAddress address, long after, int limit) {
    long id = require(caller, address);
    List<QuarantinedEnvelope> found = quarantine.list(id, after, clock.instant(), limit + 1);
    List<QuarantinedEnvelope> taken = found.subList(0, Math.min(limit, found.size()));
    return new QuarantinePage(
        taken,
        taken.isEmpty() ? after : taken.get(taken.size() - 1).sequence(),
        found.size() > taken.size());
  }

  /**
   * Releases an envelope whose body is not damaged any more, also if the mailbox is full.
   *
   * @throws RestanteException STORAGE_DAMAGED if the body is still damaged; UNAVAILABLE if this
   *     node lacks its key
   */
  public void release(
      Caller caller, MailboxAddress address, long sequence, Precondition precondition) {
    long id = seen.requireId(caller, address, precondition);
    Instant now = clock.instant();
    change(
        id,
        mailboxes -> {
          EnvelopeHead envelope = quarantined(id, sequence, now);
          if (!decryption.isIntactInQuarantine(address, envelope)) {
            throw EnvelopeDecryption.storageDamaged(List.of(sequence));
          }
          quarantine.release(envelope);
          mailboxes.readmit(envelope);
        });
    // Lets the streams and links of all nodes find the envelope below their positions.
    changes.record(ResourceKind.MAILBOX.resource(id).change());
    record(caller, address, "envelope.release", sequence);
  }

  /** Deletes a quarantined envelope. Without a report, its sender may submit it again. */
  public void drop(
      Caller caller, MailboxAddress address, long sequence, Precondition precondition) {
    long id = seen.requireId(caller, address, precondition);
    Instant now = clock.instant();
    change(id, mailboxes -> mailboxes.dropQuarantined(quarantined(id, sequence, now)));
    record(caller, address, "envelope.drop", sequence);
  }

  /**
   * Requires that the caller is an administrator. Returns the id of the mailbox. A new mailbox with
   * the same name gets another id.
   */
  @TransactionAttribute(TransactionAttributeType.SUPPORTS)
  public long require(Caller caller, MailboxAddress address) {
    return seen.requireId(caller, address, Precondition.NONE);
  }

  private void change(long mailboxId, Consumer<LockedMailboxes> change) {
    transaction.runWithCaller(
        new MailboxChange<>(
            mailboxId,
            mailboxes -> {
              mailboxes.mailbox(mailboxId);
              change.accept(mailboxes);
              return null;
            }));
  }

  /** Returns a pending envelope whose body is damaged. */
  private EnvelopeHead damaged(MailboxAddress address, long mailboxId, long sequence, Instant now) {
    StoredEnvelope envelope =
        pending.find(mailboxId, sequence, now).orElseThrow(NotFoundException::new);
    if (!decryption.isDamaged(address, envelope)) {
      throw new RestanteException(
          ErrorCode.CONFLICT, "The envelope is not damaged, so it cannot be quarantined.");
    }
    return envelope.head();
  }

  private EnvelopeHead quarantined(long mailboxId, long sequence, Instant now) {
    return quarantine
        .head(mailboxId, sequence)
        .filter(envelope -> !envelope.isExpired(now))
        .orElseThrow(NotFoundException::new);
  }

  private void record(Caller caller, MailboxAddress address, String action, long sequence) {
    audit.record(
        AuditEntry.of(caller.principalId(), action).on(address).withDetail("sequence " + sequence));
  }
}

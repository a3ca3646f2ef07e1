package io.restante.mailbox.administration;

import io.restante.access.Caller;
import io.restante.access.audit.AuditEntry;
import io.restante.access.audit.AuditTrail;
import io.restante.engine.command.CommandTransaction;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.error.ValidationFailedException;
import io.restante.mailbox.DiscardReason;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.service.DiscardFoundCommand;
import io.restante.mailbox.service.EnvelopeReader;
import io.restante.mailbox.service.SenderIds;
import io.restante.mailbox.service.SequenceRange;
import io.restante.mailbox.store.EnvelopeHead;
import io.restante.mailbox.store.PendingEnvelopeStore;
import io.restante.platform.precondition.Precondition;
import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Objects;

/**
 * Lets an administrator discard the envelopes of a sender, one batch in each call.
 *
 * <p>The search takes no lock. Then the order of locks is: the row of the mailbox, the counters of
 * the sender, envelopes and tombstones, outbox, audit. A crash leaves a whole batch or nothing of
 * it. A repetition finds only the envelopes that are still pending.
 */
@Stateless
public class SenderDiscard {
  private static final int BATCH_SIZE = 500;

  @Inject private SeenMailboxes mailboxes;
  @Inject private PendingEnvelopeStore pending;
  @Inject private EnvelopeReader reader;
  @Inject private AuditTrail audit;
  @Inject private CommandTransaction transaction;

  /**
   * The envelopes of a sender with a sequence above {@code after}, up to and with {@code through}.
   *
   * @param max their number as the caller has seen it, or null. A release from the quarantine adds
   *     one
   */
  public record Selection(
      String sender, long after, long through, Long max, Precondition precondition) {
    public Selection {
      sender = SenderIds.require(sender);
      if (through < 1) {
        throw new ValidationFailedException(
            "throughSequence", "must be the sequence of the last envelope to discard");
      }
      if (max != null && max < 0) {
        throw new ValidationFailedException("max", "must not be negative");
      }
      if (after < 0 || after >= through) {
        throw new ValidationFailedException(
            "afterSequence", "must be 0 or more, and less than throughSequence");
      }
    }
  }

  /**
   * The result of a call.
   *
   * @param nextAfter where the next batch begins, or null after the last one
   */
  public record Batch(int discarded, Long nextAfter) {}

  /** Discards the oldest envelopes of a selection. */
  public Batch discard(
      Caller caller, MailboxAddress address, Selection selection, DiscardReason reason) {
    long id = mailboxes.requireId(caller, address, selection.precondition());
    List<EnvelopeHead> found = search(id, selection);
    if (selection.max() != null && found.size() > selection.max()) {
      throw new RestanteException(
          ErrorCode.REVISION_CONFLICT,
          "The sender now has more envelopes up to this sequence, so this request has discarded none. Count them again.");
    }
    List<EnvelopeHead> batch = found.subList(0, Math.min(BATCH_SIZE, found.size()));
    int discarded = transaction.runWithCaller(new DiscardFoundCommand(id, batch, reason));
    Long nextAfter =
        found.size() > BATCH_SIZE ? Long.valueOf(batch.get(BATCH_SIZE - 1).sequence()) : null;
    String detail =
        "sender %s, discarded %d among the sequences %d to %d, reason %s"
            .formatted(
                selection.sender(),
                discarded,
                selection.after() + 1,
                Objects.requireNonNullElse(nextAfter, selection.through()),
                reason);
    audit.record(
        AuditEntry.of(caller.principalId(), "envelope.discard").on(address).withDetail(detail));
    return new Batch(discarded, nextAfter);
  }

  /** Returns a batch and one more envelope. {@link EnvelopeReader} says why it misses none. */
  private List<EnvelopeHead> search(long mailboxId, Selection selection) {
    SequenceRange range = reader.range(mailboxId);
    if (selection.through() >= range.end()) {
      throw new ValidationFailedException(
          "throughSequence",
          "must be at most %d, so that later envelopes stay".formatted(range.end() - 1));
    }
    return pending.headsOfSender(
        new PendingEnvelopeStore.Range(
            mailboxId,
            Math.max(selection.after(), range.first() - 1),
            selection.through() + 1,
            selection.sender(),
            BATCH_SIZE + 1,
            0));
  }
}

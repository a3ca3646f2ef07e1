package io.restante.mailbox.administration;

import io.restante.engine.command.CommandTransaction;
import io.restante.error.RestanteException;
import io.restante.error.ValidationFailedException;
import io.restante.mailbox.service.LockedMailboxes;
import io.restante.mailbox.service.MailboxChange;
import io.restante.mailbox.store.EnvelopeHead;
import io.restante.mailbox.store.EnvelopeStore;
import io.restante.mailbox.store.Mailbox;
import io.restante.mailbox.store.MailboxConfig;
import io.restante.mailbox.store.PendingEnvelopeStore;
import io.restante.platform.time.ExpiryClock;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Collection;
import java.util.List;

/**
 * Applies a {@link TtlReduction} to the envelopes of a mailbox, in the caller's transaction. It
 * locks the row of the mailbox, then the envelopes, and updates the counters. Envelopes that have
 * expired or were finalized stay as they are. No envelope gets a longer life.
 */
@ApplicationScoped
public class EnvelopeTtlReducer {
  @Inject private PendingEnvelopeStore pending;
  @Inject private EnvelopeStore envelopes;
  @Inject private MailboxConfig config;
  @Inject private CommandTransaction transaction;
  @Inject private ExpiryClock expiryClock;

  /**
   * The result of a batch for one mailbox.
   *
   * @param lastSequence the batch has handled all envelopes up to this sequence
   * @param complete whether no further batch is necessary
   */
  public record Batch(
      long removed,
      long removedBytes,
      long shortened,
      long shortenedBytes,
      long lastSequence,
      boolean complete) {
    private static Batch nothing(long lastSequence) {
      return new Batch(0, 0, 0, 0, lastSequence, true);
    }
  }

  /**
   * Returns a reduction for all envelopes that are accepted up to now.
   *
   * @throws ValidationFailedException if the settings do not allow the time to live
   */
  public TtlReduction newReduction(Long ttlSeconds) {
    long min = config.minTtl().toSeconds();
    long max = config.maxTtl().toSeconds();
    if (ttlSeconds == null || ttlSeconds < min || ttlSeconds > max) {
      throw new ValidationFailedException("ttlSeconds", "must be " + min + " to " + max);
    }
    return new TtlReduction(expiryClock.requireAgreedTime(), Duration.ofSeconds(ttlSeconds));
  }

  /**
   * Applies a reduction to at most {@code limit} envelopes in a range of sequences.
   *
   * @throws RestanteException RECOVERY_REQUIRED if the counters of the mailbox are inconsistent
   */
  public Batch reduce(long mailboxId, TtlReduction reduction, long after, long last, int limit) {
    return transaction.runWithCaller(
        new MailboxChange<>(
            mailboxId,
            mailboxes ->
                mailboxes.exists(mailboxId)
                    ? reduce(mailboxes, mailboxId, reduction, after, last, limit)
                    : Batch.nothing(last)));
  }

  private Batch reduce(
      LockedMailboxes mailboxes,
      long mailboxId,
      TtlReduction reduction,
      long after,
      long last,
      int limit) {
    if (!mailboxes.time().agrees()) {
      throw ExpiryClock.clocksDiffer();
    }
    Mailbox mailbox = mailboxes.mailbox(mailboxId);
    List<EnvelopeHead> found =
        pending.acceptedBy(
            reduction.fixedAt(),
            mailboxId,
            Math.max(after, mailbox.firstSequence() - 1),
            last,
            mailboxes.now(),
            limit);
    List<EnvelopeHead> affected = found.stream().filter(reduction::shortens).toList();
    List<EnvelopeHead> removed = affected.stream().filter(reduction::removes).toList();
    List<EnvelopeHead> shortened =
        affected.stream().filter(head -> !reduction.removes(head)).toList();
    mailboxes.expire(removed);
    envelopes.shorten(shortened, reduction.ttl());
    boolean complete = found.size() < limit;
    return new Batch(
        removed.size(),
        bytes(removed),
        shortened.size(),
        bytes(shortened),
        complete ? last : found.get(found.size() - 1).sequence(),
        complete);
  }

  private static long bytes(Collection<EnvelopeHead> envelopes) {
    return envelopes.stream().mapToLong(EnvelopeHead::bodyBytes).sum();
  }
}

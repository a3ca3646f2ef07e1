package io.restante.web.admin;

import io.restante.engine.consistency.ConsistencyCheck;
import io.restante.engine.consistency.CounterComparison;
import io.restante.engine.consistency.CounterRepair;
import io.restante.mailbox.administration.MailboxTotals;
import java.time.Instant;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * The result of a check of mailboxes.
 *
 * @param checked the number of mailboxes that were compared
 * @param inconsistent mailboxes that accept no writes until they are repaired
 * @param hasMore true if there are more mailboxes to check, with {@code nextCursor}
 */
public record CheckView(
    long checked, List<Inconsistent> inconsistent, String nextCursor, boolean hasMore) {
  static CheckView of(ConsistencyCheck.Batch<MailboxTotals> batch, String nextCursor) {
    return new CheckView(
        batch.checked(),
        batch.found().stream().map(Inconsistent::of).toList(),
        nextCursor,
        batch.hasMore());
  }

  /**
   * A mailbox whose counters do not match its rows, or did not match when it was marked.
   *
   * @param pendingCount the pending envelopes, by the counter
   * @param countedPending the pending envelopes, by the rows
   * @param quarantinedCount the quarantined envelopes, by the counter
   * @param countedQuarantined the quarantined envelopes, by the rows
   * @param highestSequence the highest sequence of its envelopes and tombstones; 0 if there are
   *     none
   * @param misplaced pending envelopes that no reader finds until the repair
   */
  @Schema(name = "InconsistentMailbox")
  public record Inconsistent(
      String domain,
      String mailbox,
      long pendingCount,
      long countedPending,
      long pendingBytes,
      long countedBytes,
      long quarantinedCount,
      long countedQuarantined,
      long nextSequence,
      long highestSequence,
      long misplaced,
      Instant inconsistentSince) {
    static Inconsistent of(CounterComparison<MailboxTotals> found) {
      MailboxTotals counters = found.counters();
      MailboxTotals rows = found.rows();
      return new Inconsistent(
          found.domain(),
          found.name(),
          counters.count(),
          rows.count(),
          counters.bytes(),
          rows.bytes(),
          counters.quarantined(),
          rows.quarantined(),
          counters.nextSequence(),
          rows.nextSequence() - 1,
          found.misplaced(),
          found.inconsistentSince());
    }
  }

  /** The counters of a mailbox. */
  @Schema(name = "MailboxTotals")
  public record Counters(
      long pendingCount, long pendingBytes, long quarantinedCount, long nextSequence) {
    static Counters of(MailboxTotals figures) {
      return new Counters(
          figures.count(), figures.bytes(), figures.quarantined(), figures.nextSequence());
    }
  }

  /** The counters of a mailbox before and after a repair. */
  @Schema(name = "RepairedMailbox")
  public record Repaired(String domain, String mailbox, Counters before, Counters after) {
    static Repaired of(CounterRepair<MailboxTotals> repair) {
      return new Repaired(
          repair.domain(),
          repair.name(),
          Counters.of(repair.before()),
          Counters.of(repair.after()));
    }
  }
}

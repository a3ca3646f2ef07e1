package io.restante.mailbox.administration;

import io.restante.engine.consistency.ResourceTotals;

/**
 * The numbers of a mailbox, by its counters or by its rows.
 *
 * @param count the pending envelopes, without quarantined ones
 * @param bytes the size of their bodies
 * @param quarantined the quarantined envelopes
 * @param nextSequence the next sequence. By the rows, it is one more than the highest stored one
 */
public record MailboxTotals(long count, long bytes, long quarantined, long nextSequence)
    implements ResourceTotals<MailboxTotals> {
  @Override
  public boolean matches(MailboxTotals rows) {
    return count == rows.count
        && bytes == rows.bytes
        && quarantined == rows.quarantined
        && nextSequence >= rows.nextSequence;
  }

  @Override
  public MailboxTotals notBelow(MailboxTotals counters) {
    return new MailboxTotals(
        count, bytes, quarantined, Math.max(nextSequence, counters.nextSequence));
  }

  @Override
  public String text() {
    return "count %d, bytes %d, quarantined %d, next sequence %d"
        .formatted(count, bytes, quarantined, nextSequence);
  }
}

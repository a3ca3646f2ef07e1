package io.restante.mailbox.retention;

import io.restante.mailbox.retention.RetentionChangeState.Affected;
import java.time.Instant;

/** The envelopes that a change would remove and shorten. A query over its mailboxes creates it. */
record RetentionPreview(Affected remove, Affected shorten) {
  /** Creates a preview from sums, which are null if there are no mailboxes. */
  RetentionPreview(
      Long removeCount,
      Long removeBytes,
      Instant removeOldest,
      Instant removeNewest,
      Long shortenCount,
      Long shortenBytes,
      Instant shortenOldest,
      Instant shortenNewest) {
    this(
        new Affected(or0(removeCount), or0(removeBytes), removeOldest, removeNewest),
        new Affected(or0(shortenCount), or0(shortenBytes), shortenOldest, shortenNewest));
  }

  private static long or0(Long sum) {
    return sum == null ? 0 : sum;
  }
}

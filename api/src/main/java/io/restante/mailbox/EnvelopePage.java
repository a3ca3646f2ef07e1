package io.restante.mailbox;

import java.util.List;

/**
 * A page of pending envelopes, in the order of their sequences.
 *
 * @param envelopes the envelopes
 * @param position the sequence after which the next page begins
 * @param hasMore whether there were more pending envelopes after this page when it was read
 * @param beyondEnd whether the query began after a sequence that the mailbox has not reached, for
 *     example after a restore. Then pull from the beginning
 */
public record EnvelopePage(
    List<PendingEnvelope> envelopes, long position, boolean hasMore, boolean beyondEnd) {
  public EnvelopePage {
    envelopes = List.copyOf(envelopes);
  }

  /** Returns the position if there were more envelopes after this page, and null otherwise. */
  public Long nextAfterSequence() {
    return hasMore ? position : null;
  }
}

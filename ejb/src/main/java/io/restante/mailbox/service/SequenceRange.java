package io.restante.mailbox.service;

import io.restante.mailbox.EnvelopePage;

/**
 * The range of sequences in which a mailbox has its pending envelopes.
 *
 * @param first no pending envelope has a lower sequence
 * @param end the sequence of the next envelope
 */
public record SequenceRange(long first, long end) {
  /** Returns true if no envelope of the mailbox has had this sequence yet. */
  public boolean isBeyondEnd(long position) {
    return position >= end;
  }

  EnvelopePage markIfBeyondEnd(EnvelopePage page) {
    return new EnvelopePage(
        page.envelopes(), page.position(), page.hasMore(), isBeyondEnd(page.position()));
  }
}

package io.restante.client.session;

import io.restante.mailbox.EnvelopePage;
import io.restante.mailbox.PendingEnvelope;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;

/**
 * Reads the mailbox in its order, and begins again at its start if the server may have been
 * restored: at the start of the client, after a failed pull, after {@code beyondEnd}, and once in
 * each {@link #REREAD_INTERVAL}. Only the receiving thread uses it.
 */
final class MailboxReader {
  /** Finds a restore that has failed no pull, and whose sequences are raised already. */
  static final Duration REREAD_INTERVAL = Duration.ofHours(1);

  private final LongFunction<EnvelopePage> pull;
  private final LongSupplier nanos;
  private long after;
  private long startedNanos;

  /** A reading that has not reached the end continues, so that a bad network still gets there. */
  private boolean hasReachedEnd;

  MailboxReader(LongFunction<EnvelopePage> pull, LongSupplier nanos) {
    this.pull = pull;
    this.nanos = nanos;
    this.startedNanos = nanos.getAsLong();
  }

  /** Waits for a page, and passes its envelopes on. One that fails is in the next page again. */
  void readPage(Consumer<PendingEnvelope> receiver) {
    if (hasReachedEnd && nanos.getAsLong() - startedNanos >= REREAD_INTERVAL.toNanos()) {
      rewind();
    }
    EnvelopePage page;
    try {
      page = pull.apply(after);
    } catch (RuntimeException failure) {
      if (hasReachedEnd) {
        rewind();
      }
      throw failure;
    }
    if (page.beyondEnd()) {
      rewind();
      return;
    }
    for (PendingEnvelope envelope : page.envelopes()) {
      receiver.accept(envelope);
      after = envelope.sequence();
    }
    hasReachedEnd |= !page.hasMore();
  }

  private void rewind() {
    after = 0;
    hasReachedEnd = false;
    startedNanos = nanos.getAsLong();
  }
}

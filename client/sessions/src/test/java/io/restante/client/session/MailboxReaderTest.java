package io.restante.client.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.restante.mailbox.EnvelopeKind;
import io.restante.mailbox.EnvelopePage;
import io.restante.mailbox.PendingEnvelope;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class MailboxReaderTest {
  private final MailboxReader reader = new MailboxReader(this::pull, () -> this.nanos);
  private long nanos;
  private long lastSequence = 3;
  private boolean isDown;

  @Test
  void continuesAfterTheLastEnvelope() {
    assertThat(read(3)).containsExactly(1L, 2L, 3L);
    lastSequence = 4;

    assertThat(read(2)).containsExactly(4L);
  }

  @Test
  void beginsAgainAfterAFailedPull() {
    read(2);
    fail();

    assertThat(read(2)).containsExactly(1L, 2L, 3L);
  }

  @Test
  void failureBeforeTheEndDoesNotBeginAgain() {
    read(1);
    fail();

    assertThat(read(1)).containsExactly(3L);
  }

  @Test
  void beginsAgainBeyondTheEnd() {
    read(2);
    lastSequence = 1;

    assertThat(read(3)).containsExactly(1L);
  }

  @Test
  void beginsAgainOnceInEachInterval() {
    read(2);
    nanos += MailboxReader.REREAD_INTERVAL.toNanos();

    assertThat(read(5)).containsExactly(1L, 2L, 3L);
  }

  private void fail() {
    isDown = true;
    assertThatIllegalStateException().isThrownBy(() -> read(1));
    isDown = false;
  }

  private List<Long> read(int pages) {
    List<Long> sequences = new ArrayList<>();
    for (int i = 0; i < pages; i++) {
      reader.readPage(envelope -> sequences.add(envelope.sequence()));
    }
    return sequences;
  }

  /** Returns pages of two envelopes. */
  private EnvelopePage pull(long after) {
    if (isDown) {
      throw new IllegalStateException("down");
    }
    long last = Math.min(after + 2, lastSequence);
    return new EnvelopePage(
        LongStream.rangeClosed(after + 1, last).mapToObj(MailboxReaderTest::envelope).toList(),
        last,
        last < lastSequence,
        after > lastSequence);
  }

  private static PendingEnvelope envelope(long sequence) {
    return new PendingEnvelope(
        "alice",
        "m",
        sequence,
        EnvelopeKind.MESSAGE,
        Instant.EPOCH,
        null,
        1,
        null,
        new byte[0],
        false);
  }
}

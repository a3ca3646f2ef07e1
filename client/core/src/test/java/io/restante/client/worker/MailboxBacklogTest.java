package io.restante.client.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.mailbox.EnvelopeIdentity;
import io.restante.mailbox.EnvelopeKind;
import io.restante.mailbox.PendingEnvelope;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class MailboxBacklogTest {
  private final AtomicLong nanos = new AtomicLong();
  private final MailboxBacklog backlog =
      new MailboxBacklog(1, MailboxWorkerBuilder.Order.PER_SENDER, nanos::get);

  @Test
  void keepsOnlyTheSequenceOfAnEnvelopeWhileTheMemoryIsFull() throws InterruptedException {
    byte[] body = new byte[MailboxBacklog.MAX_BYTES / 2];
    backlog.add(envelope(1, body));
    backlog.add(envelope(2, body));
    assertThat(commitNext().envelope()).isNotNull();
    backlog.add(envelope(3, body));

    assertThat(commitNext().envelope()).isNull();
    assertThat(commitNext().envelope()).isNotNull();
  }

  @Test
  void pullsFromTheBeginningOnlyAfterAllDecisionsAreConfirmed() throws InterruptedException {
    backlog.add(envelope(7, new byte[1]));
    commitNext();
    assertThat(backlog.awaitRoom()).isEqualTo(7);

    backlog.confirmed(backlog.awaitDecisions());

    assertThat(backlog.awaitRoom()).isZero();
  }

  @Test
  void releasedEnvelopeComesBeforeTheLaterOnesOfItsSender() throws InterruptedException {
    backlog.add(envelope(7, new byte[1]));
    backlog.add(envelope(8, new byte[1]));

    backlog.add(envelope(5, new byte[1]));
    backlog.add(envelope(7, new byte[1]));

    assertThat(commitNext().sequence()).isEqualTo(5);
    assertThat(commitNext().sequence()).isEqualTo(7);
    assertThat(commitNext().sequence()).isEqualTo(8);
  }

  @Test
  void releasedEnvelopeComesBeforeTheRetryOfARunningOne() throws InterruptedException {
    backlog.add(envelope(7, new byte[1]));
    MailboxBacklog.Entry running = backlog.awaitNext();
    backlog.add(envelope(5, new byte[1]));

    backlog.retry(running, 1, Duration.ZERO);

    assertThat(commitNext().sequence()).isEqualTo(5);
    assertThat(commitNext().failures()).isOne();
  }

  @Test
  void rereadsFromTheStartWhileAnEnvelopeKeepsFailing() throws InterruptedException {
    backlog.add(envelope(7, new byte[1]));
    backlog.retry(backlog.awaitNext(), 1, Duration.ofHours(1));
    assertThat(backlog.awaitRoom()).isEqualTo(7);

    nanos.addAndGet(MailboxBacklog.REREAD_INTERVAL.toNanos());

    assertThat(backlog.awaitRoom()).isZero();
    backlog.add(envelope(5, new byte[1]));
    backlog.add(envelope(7, new byte[1]));
    assertThat(commitNext().sequence()).isEqualTo(5);
    assertThat(backlog.awaitRoom()).isEqualTo(7);
  }

  @Test
  void envelopeThatIsFinalizedDuringARereadIsNotHandledAgain() throws InterruptedException {
    backlog.add(envelope(7, new byte[1]));
    commitNext();
    nanos.addAndGet(MailboxBacklog.REREAD_INTERVAL.toNanos());
    assertThat(backlog.awaitRoom()).isZero();

    backlog.confirmed(backlog.awaitDecisions());
    backlog.add(envelope(7, new byte[1]));
    backlog.add(envelope(8, new byte[1]));

    assertThat(commitNext().sequence()).isEqualTo(8);
  }

  private MailboxBacklog.Entry commitNext() throws InterruptedException {
    MailboxBacklog.Entry entry = backlog.awaitNext();
    backlog.finish(
        entry,
        new MailboxBacklog.Decision(new EnvelopeIdentity("alice", "m" + entry.sequence()), null));
    return entry;
  }

  private static PendingEnvelope envelope(long sequence, byte[] body) {
    return new PendingEnvelope(
        "alice",
        "m" + sequence,
        sequence,
        EnvelopeKind.MESSAGE,
        Instant.EPOCH,
        null,
        1,
        null,
        body,
        false);
  }
}

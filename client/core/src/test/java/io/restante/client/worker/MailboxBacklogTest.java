package io.restante.client.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.mailbox.EnvelopeIdentity;
import io.restante.mailbox.EnvelopeKind;
import io.restante.mailbox.PendingEnvelope;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class MailboxBacklogTest {
  private final MailboxBacklog backlog =
      new MailboxBacklog(1, MailboxWorkerBuilder.Order.PER_SENDER);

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
        body);
  }
}

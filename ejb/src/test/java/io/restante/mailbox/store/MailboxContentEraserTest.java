package io.restante.mailbox.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import io.restante.mailbox.EnvelopeKind;
import io.restante.mailbox.store.SenderStore.SenderKey;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class MailboxContentEraserTest {
  private static final long MAILBOX = 7;

  @Test
  void acknowledgementsTakeNothingFromTheShareOfTheirSender() {
    List<EnvelopeHead> deleted =
        List.of(
            head("alice", EnvelopeKind.MESSAGE, 10),
            head("alice", EnvelopeKind.ACK, 0),
            head("alice", EnvelopeKind.MESSAGE, 5),
            head("bob", EnvelopeKind.ACK, 0));

    assertThat(MailboxContentEraser.shareChanges(deleted))
        .containsOnly(entry(new SenderKey(MAILBOX, "alice"), new MailboxSpace(-2, -15)));
  }

  private static EnvelopeHead head(String sender, EnvelopeKind kind, int bytes) {
    return new EnvelopeHead(
        MAILBOX,
        1,
        sender,
        "m",
        kind,
        new byte[0],
        bytes,
        1,
        null,
        Instant.EPOCH,
        null,
        null,
        null,
        null,
        null,
        null);
  }
}

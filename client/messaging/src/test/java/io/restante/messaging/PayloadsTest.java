package io.restante.messaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.client.worker.ReceivedEvent;
import io.restante.client.worker.ReceivedMessage;
import io.restante.mailbox.MailboxAddress;
import io.restante.queue.Delivery;
import io.restante.queue.Subqueue;
import io.restante.topic.EventDelivery;
import io.restante.topic.EventDetails;
import io.restante.topic.PublishedEvent;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PayloadsTest {
  private final Payloads payloads = new Payloads();

  @Test
  void aStringIsTheTextOfATextAndTheJsonOfAnyOtherString() {
    assertThat(payloads.read(message("text/plain", "\"ü\\n\""), String.class)).isEqualTo("ü\n");
    assertThat(payloads.read(event("text/xml", "\"<a/>\""), String.class)).isEqualTo("<a/>");
    assertThat(payloads.read(message(null, "\"lamp\""), String.class)).isEqualTo("\"lamp\"");
  }

  @Test
  void bytesAreDecoded() {
    assertThat(payloads.read(event("image/png", "\"AP8=\""), byte[].class))
        .isEqualTo(new byte[] {0, -1});
  }

  @Test
  void envelopeDeclaresTextButNotBytes() {
    MailboxAddress mailbox = new MailboxAddress("main", "reports");

    assertThat(payloads.envelope(mailbox, "m", "ü").contentType())
        .isEqualTo("text/plain; charset=utf-8");
    assertThat(payloads.envelope(mailbox, "m", new byte[1]).contentType()).isNull();
  }

  private static ReceivedMessage message(String contentType, String payload) {
    return new ReceivedMessage(
        new Delivery(
            "m",
            payload,
            Map.of(),
            null,
            "t",
            1,
            1,
            Instant.EPOCH,
            1,
            null,
            contentType,
            null,
            Subqueue.PLAIN,
            null),
        () -> true);
  }

  private static ReceivedEvent event(String contentType, String payload) {
    PublishedEvent event =
        new PublishedEvent(
            1,
            1,
            "e",
            "placed",
            null,
            payload,
            Map.of(),
            EventDetails.NONE,
            Instant.EPOCH,
            null,
            null,
            contentType,
            null);
    return new ReceivedEvent(new EventDelivery(event, "t", 1, 1, Instant.EPOCH), () -> true);
  }
}

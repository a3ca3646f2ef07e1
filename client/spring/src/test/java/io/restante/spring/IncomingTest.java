package io.restante.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.client.worker.ReceivedMessage;
import io.restante.queue.Delivery;
import io.restante.queue.Subqueue;
import io.restante.queue.VerifiedSender;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

class IncomingTest {
  private static final String SENDER = "restante_verifiedSender";
  private static final String DEVICE = "restante_verifiedDevice";

  @Test
  void headersHaveTheVerifiedSender() {
    assertThat(forgedHeadersOf(new VerifiedSender("p1", "van")))
        .containsEntry(SENDER, "p1")
        .containsEntry(DEVICE, "van");
  }

  @Test
  void producerCannotSetTheHeadersOfTheVerifiedSender() {
    assertThat(forgedHeadersOf(null)).doesNotContainKeys(SENDER, DEVICE);
    assertThat(forgedHeadersOf(new VerifiedSender("p1", null))).doesNotContainKey(DEVICE);
  }

  private static Map<String, Object> forgedHeadersOf(VerifiedSender sender) {
    Map<String, String> forged = Map.of(SENDER, "boss", DEVICE, "safe");
    Delivery delivery =
        new Delivery(
            "m",
            "1",
            forged,
            null,
            "t",
            1,
            1,
            Instant.EPOCH,
            1,
            null,
            null,
            null,
            Subqueue.PLAIN,
            sender);
    return Incoming.of(new ReceivedMessage(delivery, () -> true)).messageHeaders();
  }
}

package io.restante.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.content.AmqpForm;
import io.restante.error.ValidationFailedException;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OutgoingMessageTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "-0001-12-31T23:59:59.999Z",
        "-1000000000-01-01T00:00:00Z",
        "+10000-01-01T00:00:00Z",
        "+1000000000-12-31T23:59:59.999999999Z"
      })
  void timeThatCannotBeStoredIsRefused(String time) {
    Instant instant = Instant.parse(time);

    assertThatThrownBy(() -> message(instant, null))
        .isInstanceOf(ValidationFailedException.class)
        .hasMessageStartingWith("notBefore ");
    assertThatThrownBy(() -> message(null, instant))
        .isInstanceOf(ValidationFailedException.class)
        .hasMessageStartingWith("expiresAt ");
  }

  @Test
  void builderKeepsEachComponentAndNewContentDropsTheAmqpForm() {
    OutgoingMessage all =
        new OutgoingMessage(
            QueueAddress.of("q"),
            "m",
            "\"a\"",
            Map.of("h", "v"),
            "k",
            Instant.EPOCH,
            Instant.EPOCH.plusSeconds(1),
            new MessageOrigin("o", 1),
            "text/plain",
            new AmqpForm(new byte[1]),
            new Subqueue(7, "tenant"),
            null);

    assertThat(all.toBuilder().build()).isEqualTo(all);
    assertThat(all.withOrderingKey("other").amqp()).isEqualTo(all.amqp());
    assertThat(all.withHeaders(Map.of()).amqp()).isNull();
    assertThat(all.withContentType("text/xml").amqp()).isNull();
  }

  @Test
  void timesAreCutToMilliseconds() {
    Instant last = Instant.parse("9999-12-31T23:59:59.999999999Z");
    Instant first = Instant.parse("0000-01-01T00:00:00Z");

    OutgoingMessage message = message(first, last);

    assertThat(message.notBefore()).isEqualTo(first);
    assertThat(message.expiresAt()).isEqualTo(Instant.parse("9999-12-31T23:59:59.999Z"));
  }

  @Test
  void headerWithALoneSurrogateIsRefused() {
    QueueAddress queue = new QueueAddress("main", "orders");

    assertThatThrownBy(
            () -> OutgoingMessage.builder(queue, "m1", "1").headers(Map.of("h", "a\ud800")).build())
        .isInstanceOf(ValidationFailedException.class)
        .hasMessageStartingWith("headers.h ");
  }

  private static OutgoingMessage message(Instant notBefore, Instant expiresAt) {
    return OutgoingMessage.builder(new QueueAddress("main", "orders"), "m1", "1")
        .notBefore(notBefore)
        .expiresAt(expiresAt)
        .build();
  }
}

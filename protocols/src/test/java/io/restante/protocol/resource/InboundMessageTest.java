package io.restante.protocol.resource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.engine.body.AmqpCodec;
import io.restante.engine.body.AmqpMessage;
import io.restante.mailbox.MailboxAddress;
import io.restante.platform.time.ClockReading;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.Map;
import org.apache.qpid.proton.amqp.Binary;
import org.apache.qpid.proton.amqp.Symbol;
import org.apache.qpid.proton.amqp.messaging.Data;
import org.apache.qpid.proton.amqp.messaging.MessageAnnotations;
import org.apache.qpid.proton.amqp.messaging.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The times of messages. JMS clients add a time to live to their clock, also if that overflows. */
@SuppressWarnings("JavaUtilDate") // The encoder's type for times.
class InboundMessageTest {
  private static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");
  private static final InboundMessage.Sender SENDER = new InboundMessage.Sender(null, null, null);

  @ParameterizedTest
  @ValueSource(longs = {Long.MAX_VALUE, Long.MAX_VALUE - 60_000, Long.MAX_VALUE / 2})
  void endlessTimeToLiveIsNoExpiry(long millis) {
    AmqpMessage sent = message(NOW.toEpochMilli() + millis, 0);

    assertThat(forQueue(sent).expiresAt()).isNull();
    assertThat(
            InboundMessage.of(
                    new MailboxAddress("main", "anna"), sent, ClockReading.agreed(NOW), SENDER)
                .envelope()
                .ttlSeconds())
        .isGreaterThan(Duration.ofDays(365_000).toSeconds());
  }

  @Test
  void otherExpiriesHold() {
    Instant last = Instant.parse("9999-12-31T23:59:59.999Z");

    assertThat(forQueue(message(last.toEpochMilli(), 0)).expiresAt()).isEqualTo(last);
    assertThatThrownBy(() -> forQueue(message(-1, 0))).hasMessageContaining("in the future");
  }

  @Test
  void endlessDelayLastsUntilTheLastTimeThatCanBeStored() {
    assertThat(forQueue(message(0, Long.MAX_VALUE)).notBefore())
        .isEqualTo("9999-12-31T23:59:59.999Z");
  }

  private static OutgoingMessage forQueue(AmqpMessage sent) {
    return InboundMessage.of(
            new QueueAddress("main", "orders"), sent, ClockReading.agreed(NOW), SENDER)
        .message();
  }

  private static AmqpMessage message(long expiry, long deliveryTime) {
    Properties properties = new Properties();
    properties.setAbsoluteExpiryTime(new Date(expiry));
    return AmqpMessage.read(
        AmqpCodec.encode(
            new MessageAnnotations(Map.of(Symbol.valueOf("x-opt-delivery-time"), deliveryTime)),
            properties,
            new Data(new Binary(new byte[] {1}))));
  }
}

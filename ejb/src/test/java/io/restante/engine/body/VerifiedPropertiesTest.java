package io.restante.engine.body;

import static io.restante.queue.VerifiedSender.DEVICE_PROPERTY;
import static io.restante.queue.VerifiedSender.SENDER_PROPERTY;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.queue.VerifiedSender;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.qpid.proton.amqp.Symbol;
import org.apache.qpid.proton.amqp.messaging.AmqpValue;
import org.apache.qpid.proton.amqp.messaging.ApplicationProperties;
import org.apache.qpid.proton.amqp.messaging.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class VerifiedPropertiesTest {
  private static final Map<String, String> FORGED =
      Map.of(SENDER_PROPERTY, "boss", DEVICE_PROPERTY, "safe", "a", "b");

  static List<MessageBody> forged() {
    return List.of(
        new MessageBody("1", FORGED),
        new MessageBody("\"text\"", FORGED, "text/plain", null),
        ofAmqp(FORGED),
        // These values are no valid headers, so only the AMQP form has them.
        ofAmqp(Map.of(SENDER_PROPERTY, "x".repeat(2_000), "a", "b")),
        ofAmqp(Map.of(DEVICE_PROPERTY, Symbol.valueOf("x".repeat(2_000)), "a", "b")));
  }

  @ParameterizedTest
  @MethodSource("forged")
  void consumerGetsNoReservedPropertyOfTheProducer(MessageBody content) {
    assertThat(delivered(content)).isEqualTo(Map.of("a", "b"));
    assertThat(content.allHeaders()).isEqualTo(Map.of("a", "b"));
  }

  @ParameterizedTest
  @MethodSource("forged")
  void verifiedSenderReplacesBothProperties(MessageBody content) {
    assertThat(delivered(content.from(new VerifiedSender("p1", "van"))))
        .isEqualTo(Map.of("a", "b", SENDER_PROPERTY, "p1", DEVICE_PROPERTY, "van"));
    assertThat(delivered(content.from(new VerifiedSender("p1", null))))
        .isEqualTo(Map.of("a", "b", SENDER_PROPERTY, "p1"));
  }

  @Test
  void otherMessageStaysAsItIs() {
    MessageBody content = ofAmqp(Map.of("a", "b"));

    assertThat(VerifiedProperties.apply(content, content.headers())).isSameAs(content);
  }

  private static MessageBody ofAmqp(Map<String, ?> properties) {
    return AmqpBodies.content(
        AmqpMessage.read(
            AmqpCodec.encode(
                new ApplicationProperties(new HashMap<>(properties)), new AmqpValue("text"))));
  }

  private static Map<?, ?> delivered(MessageBody content) {
    MessageBody shown = VerifiedProperties.apply(content, propertiesOf(content));
    return propertiesOf(shown);
  }

  private static Map<?, ?> propertiesOf(MessageBody content) {
    return AmqpMessage.read(AmqpBodies.sections(content, new Properties())).applicationProperties();
  }
}

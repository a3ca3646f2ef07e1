package io.restante.artemis;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.engine.body.AmqpCodec;
import io.restante.engine.body.AmqpMessage;
import io.restante.error.RestanteException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Date;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.zip.DeflaterInputStream;
import org.apache.activemq.artemis.api.core.Message;
import org.apache.activemq.artemis.api.core.SimpleString;
import org.apache.activemq.artemis.core.message.impl.CoreMessage;
import org.apache.activemq.artemis.core.server.MessageReference;
import org.apache.activemq.artemis.protocol.amqp.broker.AMQPStandardMessage;
import org.apache.qpid.proton.amqp.Binary;
import org.apache.qpid.proton.amqp.Symbol;
import org.apache.qpid.proton.amqp.UnsignedInteger;
import org.apache.qpid.proton.amqp.UnsignedLong;
import org.apache.qpid.proton.amqp.messaging.AmqpValue;
import org.apache.qpid.proton.amqp.messaging.ApplicationProperties;
import org.apache.qpid.proton.amqp.messaging.Data;
import org.apache.qpid.proton.amqp.messaging.Header;
import org.apache.qpid.proton.amqp.messaging.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The messages that a JMS client inside the server cannot send. MovedMessagesIT has the others. */
@SuppressWarnings("JavaUtilDate") // The encoder's type for times.
class CoreMessageConverterTest {
  private static final int LIMIT = 1000;
  private static final Symbol DELIVERY_TIME = Symbol.valueOf("x-opt-delivery-time");

  @ParameterizedTest
  @CsvSource({
    "jms.queue.topics, topics, 0",
    "queue://jms.queue.a.b, a.b, 0",
    "temperatures, temperatures, 0",
    "topic://a, a, 1",
    "jms.topic.a, a, 1",
    "jms.tempqueue.a, a, 2",
    "temp-queue://a, a, 2",
    "temp-topic://jms.temptopic.a, a, 3"
  })
  void replyToLosesItsPrefixesAndKeepsItsType(String address, String name, byte type) {
    AmqpMessage moved = convert(core(Message.TEXT_TYPE).putStringProperty("JMSReplyTo", address));

    assertThat(moved.properties().getReplyTo()).isEqualTo(name);
    assertThat(moved.annotation(Symbol.valueOf("x-opt-jms-reply-to"))).isEqualTo(type);
  }

  @Test
  void deadLetterOfAnAmqpClientKeepsItsIdsAndHasItsOrigin() {
    for (Object id : List.of("a", "ID:a", new UUID(1, 2), UnsignedLong.valueOf(7), binary("ff"))) {
      Properties sent = new Properties();
      sent.setMessageId(id);
      sent.setCorrelationId(id);
      sent.setGroupId("group");
      sent.setGroupSequence(UnsignedInteger.ONE);
      sent.setUserId(binary("75"));
      sent.setContentType(Symbol.valueOf("application/pdf"));
      sent.setAbsoluteExpiryTime(new Date(1));
      Message message =
          amqp(
              new Header(),
              sent,
              new ApplicationProperties(Map.of("n", 1)),
              new Data(binary("05")));
      message.referenceOriginalMessage(message, SimpleString.of("jms.queue.orders"));
      message.reencode();

      AmqpMessage moved = convert(message);

      sent.setAbsoluteExpiryTime(null);
      sent.setTo("orders");
      assertThat(AmqpCodec.encode(moved.properties())).isEqualTo(AmqpCodec.encode(sent));
      assertThat(moved.data().orElseThrow()).containsExactly(5);
      assertThat(moved.applicationProperties())
          .isEqualTo(
              Map.of(
                  "n",
                  1,
                  "_AMQ_ORIG_QUEUE",
                  "jms.queue.orders",
                  "_AMQ_ORIG_ADDRESS",
                  "jms.queue.orders",
                  "_AMQ_ORIG_MESSAGE_ID",
                  0L));
    }
  }

  @Test
  void redeliveryDelayIsTheDeliveryTime() {
    Message message = core(Message.TEXT_TYPE).setScheduledDeliveryTime(5L);
    MessageReference waiting = MessageReference.Factory.createReference(message, null);
    waiting.setScheduledDeliveryTime(9);

    assertThat(convert(message).annotation(DELIVERY_TIME)).isEqualTo(5L);
    assertThat(convert(waiting).annotation(DELIVERY_TIME)).isEqualTo(9L);
  }

  @Test
  void bodyWithoutATypeMovesAsBytesAndCanBeReadAgain() {
    Message message = core(Message.DEFAULT_TYPE, new byte[] {1, 2});

    for (int i = 0; i < 2; i++) {
      assertThat(convert(message).data().orElseThrow()).containsExactly(1, 2);
    }
  }

  @Test
  void objectIsNotDeserialized() {
    Message message = core(Message.OBJECT_TYPE, new byte[] {0, 0, 0, 2, 8, 9});

    assertThat(convert(message).data().orElseThrow()).containsExactly(8, 9);
  }

  @Test
  void limitHoldsForTheInflatedBodyAndForAmqp() throws IOException {
    byte[] large = new byte[3 * LIMIT];
    try (InputStream deflated = new DeflaterInputStream(new ByteArrayInputStream(large))) {
      assertRefused(compressed(deflated.readAllBytes()), "payloadLimitBytes");
    }
    assertRefused(core(Message.BYTES_TYPE, large), "payloadLimitBytes");
    assertRefused(amqp(new Data(new Binary(large))), "payloadLimitBytes");
  }

  @Test
  void unreadableMessageIsRefusedWithoutItsContent() {
    assertRefused(compressed("secret".getBytes(UTF_8)), "ZipException");
    assertRefused(core(Message.OBJECT_TYPE, new byte[] {0, 0, 0, 9, 1}), "cannot be read");
    assertRefused(core(Message.EMBEDDED_TYPE), "core type 7");
    assertRefused(core(Message.TEXT_TYPE).putStringProperty("a", "secret\ud83d"), "surrogate");
    assertRefused(amqp(new AmqpValue(Map.of("secret", List.of("secret")))), "cannot be read");
  }

  private static void assertRefused(Message message, String cause) {
    assertThatThrownBy(() -> convert(message))
        .isInstanceOf(RestanteException.class)
        .hasMessageContaining(cause)
        .hasMessageNotContaining("secret");
  }

  private static AmqpMessage convert(Message message) {
    return convert(MessageReference.Factory.createReference(message, null));
  }

  private static AmqpMessage convert(MessageReference reference) {
    return AmqpMessage.read(CoreMessageConverter.toAmqp(reference, LIMIT));
  }

  private static Message core(byte type, byte... body) {
    CoreMessage message = new CoreMessage(1, LIMIT).setType(type);
    message.getBodyBuffer().writeBytes(body);
    return message;
  }

  private static Message compressed(byte[] body) {
    return core(Message.BYTES_TYPE, body).putBooleanProperty(Message.HDR_LARGE_COMPRESSED, true);
  }

  private static Message amqp(Object... sections) {
    return new AMQPStandardMessage(0, AmqpCodec.encode(sections), null)
        .setAddress("jms.queue.orders");
  }

  private static Binary binary(String hex) {
    return new Binary(HexFormat.of().parseHex(hex));
  }
}

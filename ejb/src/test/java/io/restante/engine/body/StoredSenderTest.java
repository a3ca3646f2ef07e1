package io.restante.engine.body;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.access.Protection;
import io.restante.queue.VerifiedSender;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.apache.qpid.proton.amqp.UnsignedInteger;
import org.apache.qpid.proton.amqp.messaging.AmqpValue;
import org.apache.qpid.proton.amqp.messaging.Header;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class StoredSenderTest {
  private static final VerifiedSender SENDER = new VerifiedSender("p1", "van");

  static List<MessageBody> contents() {
    Header expiring = new Header();
    expiring.setTtl(UnsignedInteger.valueOf(1_000));
    return List.of(
        new MessageBody("1", Map.of()),
        new MessageBody("{\"card\":1}", Map.of("a", "b")),
        new MessageBody("\"text\"", Map.of("a", "b"), "text/plain", null),
        new MessageBody("\"AAE=\"", Map.of(), "application/octet-stream", null),
        AmqpBodies.content(AmqpMessage.read(AmqpCodec.encode(expiring, new AmqpValue("text")))));
  }

  @Test
  void formStaysAsItIsStored() {
    byte[] content = new MessageBody("1", Map.of()).bytes();

    assertThat(HexFormat.of().formatHex(StoredSender.prepend(SENDER, content)))
        .isEqualTo("fffffffe" + "000000027031" + "0000000376616e" + "0000000031");
    assertThat(
            HexFormat.of().formatHex(StoredSender.prepend(new VerifiedSender("p1", null), content)))
        .isEqualTo("fffffffe" + "000000027031" + "ffffffff" + "0000000031");
    assertThat(StoredSender.prepend(null, content)).isSameAs(content);
  }

  @ParameterizedTest
  @MethodSource("contents")
  void bodyAndHeadHaveTheSenderBesideTheContent(MessageBody content) {
    for (VerifiedSender sender : List.of(SENDER, new VerifiedSender("p2", null))) {
      byte[] stored = StoredSender.prepend(sender, content.bytes());

      assertThat(MessageBody.ofBytes(stored)).isEqualTo(content.from(sender));
      assertThat(MessageHead.ofBytes(stored, 0).verifiedSender()).isEqualTo(sender);
      assertThat(MessageHead.ofBytes(stored, 0).headers()).isEqualTo(content.headers());
    }
  }

  @ParameterizedTest
  @MethodSource("contents")
  void bytesOfTheContentNeverHaveASender(MessageBody content) {
    byte[] bytes = content.from(SENDER).bytes();

    assertThat(bytes).isEqualTo(content.bytes());
    assertThat(MessageBody.ofBytes(bytes).verifiedSender()).isNull();
    assertThat(MessageHead.ofBytes(bytes, 0).verifiedSender()).isNull();
  }

  @ParameterizedTest
  @MethodSource("contents")
  void redactionAndRemovalOfTheExpiryKeepTheSender(MessageBody content) {
    MessageBody verified = content.from(SENDER);

    assertThat(ContentRedactor.apply(Protection.ofFields("/card"), verified).verifiedSender())
        .isEqualTo(SENDER);
    assertThat(AmqpBodies.withoutExpiry(verified).verifiedSender()).isEqualTo(SENDER);
  }
}

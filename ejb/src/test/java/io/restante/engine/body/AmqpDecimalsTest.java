package io.restante.engine.body;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.apache.qpid.proton.amqp.Decimal128;
import org.apache.qpid.proton.amqp.Decimal32;
import org.apache.qpid.proton.amqp.Decimal64;
import org.apache.qpid.proton.amqp.messaging.AmqpValue;
import org.apache.qpid.proton.amqp.messaging.ApplicationProperties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AmqpDecimalsTest {
  private static final Object PRICE = decimal("318004d2");

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          32800001, 1
          b18004d2, -12.34
          77f8967f, 9.999999E+96
          00000001, 1E-101
          6cbfffff, 0
          31c0000000000001, 1
          6c7386f26fc0ffff, 9999999999999999
          30400000000000000000000000000001, 1
          b03e000000000000000000000000000a, -1.0
          3041ed09bead87c0378d8e63ffffffff, 9999999999999999999999999999999999
          5ffe0000000000000000000000000001, "1E+6111"
          7c000000, "NaN"
          f800000000000000, "-Infinity"
          """)
  void consumerGetsTheNumber(String bits, String json) {
    MessageBody sent = send(new AmqpValue(List.of(decimal(bits))));

    assertThat(MessageBody.ofBytes(sent.bytes()).payload()).isEqualTo("[" + json + "]");
  }

  @Test
  void propertyIsAHeader() {
    MessageBody sent = send(new ApplicationProperties(Map.of("price", PRICE)), new AmqpValue("a"));

    assertThat(MessageBody.ofBytes(sent.bytes()).headers()).isEqualTo(Map.of("price", "12.34"));
  }

  /** A retry must have the hash that an earlier release has stored. */
  @Test
  void hashOfASendHasNoDecimals() {
    MessageBody sent =
        send(new ApplicationProperties(Map.of("price", PRICE)), new AmqpValue(List.of(PRICE)));

    assertThat(sent.compared().orElseThrow())
        .isEqualTo(new MessageBody("[null]", Map.of()).bytes());
  }

  private static MessageBody send(Object... sections) {
    return AmqpBodies.content(AmqpMessage.read(AmqpCodec.encode(sections)));
  }

  private static Object decimal(String bits) {
    return switch (bits.length()) {
      case 8 -> new Decimal32(HexFormat.fromHexDigits(bits));
      case 16 -> new Decimal64(HexFormat.fromHexDigitsToLong(bits));
      default -> new Decimal128(HexFormat.of().parseHex(bits));
    };
  }
}

package io.restante.engine.body;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.content.Payloads;
import io.restante.error.ValidationFailedException;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.qpid.proton.amqp.Binary;
import org.apache.qpid.proton.amqp.Symbol;
import org.apache.qpid.proton.amqp.UnknownDescribedType;
import org.apache.qpid.proton.amqp.messaging.AmqpValue;
import org.apache.qpid.proton.amqp.messaging.ApplicationProperties;
import org.apache.qpid.proton.amqp.messaging.Header;
import org.junit.jupiter.api.Test;

class LargeContentTest {
  /** Hashes cover these bytes. With an odd start, a pair lies on each border between two parts. */
  @Test
  void longTextIsQuotedAndEncodedAsAShortOneIs() {
    String text = "\n" + "\ud83d\udce6".repeat(100_000);
    String json = "\"\\n" + text.substring(1) + "\"";

    assertThat(Payloads.quote(text).equals(json)).isTrue();
    assertThat(new MessageBody(json, Map.of()).bytes())
        .isEqualTo(("\0\0\0\0" + json).getBytes(UTF_8));
    assertThat(new MessageBody(json, Map.of(), "text/plain", null).compared().orElseThrow())
        .isEqualTo(("\0\0\0\0text/plain\n" + json).getBytes(UTF_8));
  }

  @Test
  void sentMessageHasLimitedValuesButAStoredOneStaysReadable() {
    String[] strings = Collections.nCopies(500_000, "").toArray(String[]::new);
    for (Object many : List.of(List.of(List.of(strings)), strings)) {
      byte[] message = AmqpCodec.encode(new AmqpValue(many));

      assertThatThrownBy(() -> AmqpMessage.readSent(message))
          .hasMessageContaining("at most 500,000 values");
      assertThat(AmqpMessage.read(message).body()).hasSize(1);
    }
  }

  @Test
  void valuesOfEachWidthAreCountedAndAnArrayOfPrimitivesIsOne() {
    List<Object> values =
        Arrays.asList(
            null,
            (byte) 1,
            (short) 1,
            1 << 20,
            1.5,
            new UUID(1, 2),
            "short",
            new Binary(new byte[300]),
            new UnknownDescribedType(Symbol.valueOf("type"), Map.of("a", List.of())),
            new Symbol[] {Symbol.valueOf("a"), Symbol.valueOf("b")},
            Collections.nCopies(600_000, 1).toArray(Integer[]::new));
    byte[] message =
        AmqpCodec.encode(
            new Header(), new ApplicationProperties(Map.of("a", true)), new AmqpValue(values));

    assertThat(AmqpMessage.readSent(message).body()).hasSize(1);
    assertThatThrownBy(() -> AmqpMessage.readSent(Arrays.copyOf(message, message.length - 1)))
        .isInstanceOf(ValidationFailedException.class);
  }
}

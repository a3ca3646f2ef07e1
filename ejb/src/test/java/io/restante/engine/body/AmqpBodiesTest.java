package io.restante.engine.body;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.access.Protection;
import io.restante.error.ValidationFailedException;
import java.util.Arrays;
import java.util.Date;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.qpid.proton.amqp.Binary;
import org.apache.qpid.proton.amqp.Symbol;
import org.apache.qpid.proton.amqp.UnsignedLong;
import org.apache.qpid.proton.amqp.messaging.AmqpSequence;
import org.apache.qpid.proton.amqp.messaging.AmqpValue;
import org.apache.qpid.proton.amqp.messaging.ApplicationProperties;
import org.apache.qpid.proton.amqp.messaging.Data;
import org.apache.qpid.proton.amqp.messaging.DeliveryAnnotations;
import org.apache.qpid.proton.amqp.messaging.Footer;
import org.apache.qpid.proton.amqp.messaging.Header;
import org.apache.qpid.proton.amqp.messaging.MessageAnnotations;
import org.apache.qpid.proton.amqp.messaging.Properties;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AmqpBodiesTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          image/png                      | true  | "AP8=" | image/png                      | 00ff
                                         | true  | "AP8=" | application/octet-stream       | 00ff
          text/plain; charset=ISO-8859-1 | true  | "9g==" | text/plain; charset=ISO-8859-1 | f6
          application/xml                | false | "<a/>" | application/xml                | <a/>
          image/png                      | false | null   | image/png                      | ''
          application/ld+json            | false | "a"    | application/json               | 226122
          image/png                      | true  | 1      | application/json               | 31
          """)
  void receiverGetsTheDataOfACloudEvent(
      String type, boolean isBase64, String payload, String sentType, String body) {
    Map<String, String> headers = new LinkedHashMap<>();
    headers.compute("datacontenttype", (name, absent) -> type);
    headers.compute("data_base64", (name, absent) -> isBase64 ? "true" : null);

    AmqpMessage message =
        AmqpMessage.read(
            AmqpBodies.sections(new MessageBody(payload, headers, null, null), new Properties()));

    assertThat(message.properties().getContentType().toString()).isEqualTo(sentType);
    assertThat(
            message.body().get(0) instanceof AmqpValue text
                ? text.getValue()
                : HexFormat.of().formatHex(message.data().orElseThrow()))
        .isEqualTo(body);
    assertThat(message.applicationProperties().containsKey("data_base64"))
        .isEqualTo(isBase64 && sentType.equals("application/json"));
  }

  @Test
  @SuppressWarnings("JavaUtilDate")
  void valuesAppearAsJson() {
    Map<Object, Object> map = new LinkedHashMap<>();
    map.put(1, Arrays.asList(null, true, 1.5, Double.NaN, UnsignedLong.valueOf(-1), 'c'));
    map.put("1", "the same name");
    map.put(
        Symbol.valueOf("more"),
        List.of(new Binary(new byte[] {-1}), new Date(0), new Integer[] {1, 2}));

    assertThat(read(new AmqpValue(map)).payload())
        .isEqualTo(
            "{\"1\":[null,true,1.5,\"NaN\",18446744073709551615,\"c\"],\"more\":[\"/w==\",\"1970-01-01T00:00:00Z\",[1,2]]}");
    assertThat(read(new AmqpSequence(List.of(1)), new AmqpSequence(List.of(2))).payload())
        .isEqualTo("[1,2]");
    assertThat(read(new Properties()).payload()).isEqualTo("null");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      nullValues = "-",
      value = {
        "application/json; charset=utf-8 | 7b7d | - | {}",
        "application/json | 7b | application/octet-stream | \"ew==\"",
        "application/json | '' | application/octet-stream | \"\"",
        "text/plain; charset=ISO-8859-1 | e4 | text/plain; charset=ISO-8859-1 | \"ä\"",
        "text/plain | e4 | application/octet-stream | \"5A==\"",
        "no type | 41 | application/octet-stream | \"QQ==\"",
        "- | 41 | application/octet-stream | \"QQ==\""
      })
  void dataAreReadByTheirTypeIfTheyFitIt(String sent, String hex, String type, String payload) {
    Properties properties = new Properties();
    properties.setContentType(Symbol.valueOf(sent));

    MessageBody body = read(properties, new Data(new Binary(HexFormat.of().parseHex(hex))));

    assertThat(body.contentType()).isEqualTo(type);
    assertThat(body.payload()).isEqualTo(payload);
  }

  @Test
  void propertiesThatAreNoValidHeadersAreOnlyForConsumers() {
    ApplicationProperties properties =
        new ApplicationProperties(Map.of("count", 3, "a name", "x", "long", "x".repeat(1_025)));

    MessageBody body = read(properties, new AmqpValue("text"));

    assertThat(body.headers()).containsOnly(entry("count", "3"));
    assertThat(body.allHeaders())
        .isEqualTo(Map.of("count", "3", "a name", "x", "long", "x".repeat(1_025)));
  }

  @Test
  void receiverGetsTheBareMessageUnchangedAndNoForgedAnnotations() {
    Symbol fence = Symbol.valueOf("x-opt-restante-fence");
    Symbol token = Symbol.valueOf("x-opt-restante-token");
    Symbol own = Symbol.valueOf("x-own");
    // A string in its long form, which an encoder would shorten.
    String bare = "005377b10000000141";
    byte[] start =
        AmqpCodec.encode(
            new DeliveryAnnotations(Map.of(own, 0)),
            new MessageAnnotations(Map.of(fence, 99L, token, "t", own, 1)));
    byte[] sent = HexFormat.of().parseHex(HexFormat.of().formatHex(start) + bare);
    byte[] stored =
        MessageBody.ofBytes(AmqpBodies.content(AmqpMessage.read(sent)).bytes()).amqp().bytes();

    byte[] delivered = AmqpMessage.forReceiver(stored, header -> {}, Map.of(fence, 7L));

    assertThat(HexFormat.of().formatHex(delivered)).endsWith(bare);
    AmqpMessage read = AmqpMessage.read(delivered);
    assertThat(Stream.of(fence, token, own).map(read::annotation)).containsExactly(7L, null, 1);
    assertThat(read.hasDeliveryAnnotations()).isFalse();
  }

  @Test
  void payloadThatGrowsTooMuchAsJsonIsRefused() {
    MessageBody body = read(new AmqpValue("\0".repeat(30_000)));

    assertThatThrownBy(body::bytes).hasMessageContaining("three times its size");
  }

  /** Whatever the endpoint accepts, REST and receivers must be able to read later. */
  @Test
  @Tag("thorough")
  void mutatedMessageIsRefusedOrCanBeDelivered() {
    Properties properties = new Properties();
    properties.setSubject("subject");
    byte[] valid =
        AmqpCodec.encode(
            new Header(),
            new MessageAnnotations(Map.of(Symbol.valueOf("a"), List.of(1))),
            properties,
            new ApplicationProperties(Map.of("secret", 1)),
            new AmqpValue(Map.of("card", List.of(1.5, new UUID(1, 2), new String[] {"a"}))),
            new Footer(Map.of()));
    Protection hidden = new Protection(List.of("/card"), List.of("secret"));
    Random random = new Random(1);
    int accepted = 0;
    for (int i = 0; i < 30_000; i++) {
      byte[] mutant = valid.clone();
      for (int changes = 1 + random.nextInt(2); changes > 0; changes--) {
        mutant[random.nextInt(mutant.length)] = (byte) random.nextInt();
      }
      byte[] stored = storedOrNull(mutant);
      if (stored != null) {
        accepted++;
        MessageBody body = MessageBody.ofBytes(stored);
        assertThat(JsonText.isValid(body.payload())).as(body.payload()).isTrue();
        for (MessageBody shown : List.of(body, ContentRedactor.apply(hidden, body))) {
          assertThatCode(
                  () ->
                      AmqpMessage.read(
                          AmqpMessage.forReceiver(shown.amqp().bytes(), header -> {}, Map.of())))
              .as(HexFormat.of().formatHex(mutant))
              .doesNotThrowAnyException();
        }
      }
    }
    assertThat(accepted).isBetween(1_000, 29_000);
  }

  private static byte[] storedOrNull(byte[] sent) {
    try {
      return AmqpBodies.content(AmqpMessage.read(sent)).bytes();
    } catch (ValidationFailedException refused) {
      return null;
    }
  }

  private static MessageBody read(Object... sections) {
    return AmqpBodies.content(AmqpMessage.read(AmqpCodec.encode(sections)));
  }
}

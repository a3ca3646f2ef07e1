package io.restante.engine.selector;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.access.Protection;
import io.restante.engine.body.AmqpCodec;
import io.restante.engine.body.AmqpMessage;
import io.restante.engine.body.MessageHead;
import io.restante.queue.VerifiedSender;
import java.time.Instant;
import java.util.Map;
import org.apache.qpid.proton.amqp.Decimal32;
import org.apache.qpid.proton.amqp.messaging.AmqpValue;
import org.apache.qpid.proton.amqp.messaging.ApplicationProperties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MessageFieldsTest {
  private static final MessageHead FROM_REST =
      new MessageHead(
          null,
          Map.of(
              "count", "3",
              "limit", "10",
              "price", "-9.50",
              "id", "9007199254740993",
              "urgent", "true",
              "late", "false",
              "region", "eu"),
          null);

  @ParameterizedTest
  @ValueSource(
      strings = {
        "count = 3 AND 3 = count AND count <> 4 AND count = 3.0",
        "count < limit AND limit BETWEEN 9 AND 11 AND limit / count = 3",
        "price < 0 AND -price = 9.5",
        "id = 9007199254740993 AND id <> 9007199254740992",
        "urgent",
        "urgent AND NOT late AND (late OR urgent) AND urgent = TRUE AND late <> TRUE",
        "count = '3' AND count <> '03' AND count IN ('3') AND price LIKE '%.50' AND urgent = 'true'",
        "region = region AND region <> count AND region IS NOT NULL AND missing IS NULL",
        "NOT (region = 1) AND NOT (region <> 1) AND NOT (region > 1) AND NOT (count = TRUE)"
      })
  void headerFromRestHasTheTypeThatItsComparisonNeeds(String selector) {
    assertThat(selects(selector, FROM_REST)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"count > 3", "late", "region", "NOT region", "NOT (region + 1 > 0)"})
  void headerFromRestDoesNotMatch(String selector) {
    assertThat(selects(selector, FROM_REST)).isFalse();
  }

  @Test
  void textFromJmsIsNoNumber() {
    assertThat(selects("count = 3", withProperty("count", "3"))).isFalse();
  }

  @Test
  void decimalOfAmqpIsANumber() {
    assertThat(selects("price = 12.34", withProperty("price", new Decimal32(0x318004d2)))).isTrue();
  }

  @Test
  void reservedNamesHaveOnlyTheVerifiedSender() {
    Map<String, String> forged =
        Map.of("restanteVerifiedSender", "boss", "restanteVerifiedDevice", "safe");
    String absent = "restanteVerifiedSender IS NULL AND restanteVerifiedDevice IS NULL";

    assertThat(selects(absent, new MessageHead(null, forged, null))).isTrue();
    assertThat(selects(absent, withProperty("restanteVerifiedSender", "boss"))).isTrue();
    assertThat(
            selects(
                "restanteVerifiedSender = 'p1' AND restanteVerifiedDevice = 'van'",
                new MessageHead(null, forged, new VerifiedSender("p1", "van"))))
        .isTrue();
  }

  private static MessageHead withProperty(String name, Object value) {
    byte[] sent =
        AmqpCodec.encode(new ApplicationProperties(Map.of(name, value)), new AmqpValue(1));
    return new MessageHead(AmqpMessage.read(sent), Map.of(), null);
  }

  private static boolean selects(String selector, MessageHead head) {
    MessageFields.RowFields row = MessageFields.RowFields.ofEvent("e", Instant.EPOCH, "t", null);
    return Selector.parse(selector)
        .orElseThrow()
        .matches(new MessageFields(head, row, Protection.NONE));
  }
}

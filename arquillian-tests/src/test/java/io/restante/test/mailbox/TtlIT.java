package io.restante.test.mailbox;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.contract.OwnResources;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Reply;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The lifetime of an envelope. The sender requests it, or the mailbox has a default. */
@ExtendWith(OwnResources.class)
record TtlIT(TestDomain domain, RestMailbox mailbox) {

  private static final long MAXIMUM = Duration.ofDays(30).toSeconds();
  private static final byte[] BODY = {1};

  /** The values include the minimum, the maximum, and both sides of 2^31 ms. */
  @ParameterizedTest
  @ValueSource(longs = {60, 61, 2_147_483, 2_147_484, 2_591_999, 2_592_000})
  void envelopeLivesForTheRequestedTtl(long seconds) {
    assertThat(lifeOf(submit(seconds))).isEqualTo(Duration.ofSeconds(seconds));
  }

  @ParameterizedTest
  @ValueSource(longs = {2_592_001, 4_294_967_296L, 9_223_372_036_854_775L, Long.MAX_VALUE})
  void ttlAboveTheMaximumIsReducedToThirtyDays(long seconds) {
    assertThat(lifeOf(submit(seconds))).isEqualTo(Duration.ofSeconds(MAXIMUM));
  }

  @ParameterizedTest
  @ValueSource(longs = {59, 1, 0, -1, Long.MIN_VALUE})
  void ttlBelowAMinuteIsRefused(long seconds) {
    assertRefused(submit(seconds));
  }

  @Test
  void ttlThatIsNotAWholeNumberOfSecondsIsRefused() {
    List<Object> wrong =
        List.of(60.5, "60", "PT1H", true, List.of(60), new BigInteger("9223372036854775808"));

    assertThat(wrong)
        .allSatisfy(
            ttl ->
                assertRefused(
                    mailbox.submit(TestDomain.unique("m"), BODY, Map.of("ttlSeconds", ttl))));
  }

  @Test
  void senderAndReceiverSeeTheSameExpiry() {
    RestMailbox own = domain.mailbox();
    JsonNode receipt = own.submit("m1", BODY, Map.of("ttlSeconds", 90)).expect(201).json();

    JsonNode envelope = own.pullAll(1).get(0);

    assertThat(envelope.path("expiresAt")).isEqualTo(receipt.path("expiresAt"));
    assertThat(envelope.path("acceptedAt")).isEqualTo(receipt.path("acceptedAt"));
  }

  @Test
  void envelopeWithoutATtlUsesTheDefaultOfTheMailbox() {
    RestMailbox hour = domain.mailbox(Map.of("defaultTtlSeconds", 3_600));

    assertThat(lifeOf(mailbox.submit(TestDomain.unique("m")))).isEqualTo(Duration.ofDays(7));
    assertThat(lifeOf(hour.submit("m1"))).isEqualTo(Duration.ofHours(1));
    assertThat(lifeOf(hour.submit("m2", BODY, Map.of("ttlSeconds", 7_200))))
        .as("the sender may ask for more than the default")
        .isEqualTo(Duration.ofHours(2));
  }

  @Test
  void changedDefaultAppliesToNewEnvelopesOnly() {
    RestMailbox changing = domain.mailbox(Map.of("defaultTtlSeconds", 3_600));
    JsonNode first = changing.submit("m1").expect(201).json();

    changing.put(Map.of("defaultTtlSeconds", 60)).expect(200);

    assertThat(lifeOf(changing.submit("m2"))).isEqualTo(Duration.ofMinutes(1));
    assertThat(changing.pullAll(100).get(0).path("expiresAt")).isEqualTo(first.path("expiresAt"));
  }

  @Test
  void mailboxThatKeepsEnvelopesUntilFinalizedRefusesATtl() {
    RestMailbox holding = domain.mailbox(Map.of("retention", "UNTIL_FINALIZED"));

    assertRefused(holding.submit("m1", BODY, Map.of("ttlSeconds", 3_600)));

    assertThat(holding.submit("m1", BODY).expect(201).json().has("expiresAt")).isFalse();
    assertThat(holding.pullAll(1).get(0).has("expiresAt")).isFalse();
  }

  private Reply submit(long ttlSeconds) {
    return mailbox.submit(TestDomain.unique("m"), BODY, Map.of("ttlSeconds", ttlSeconds));
  }

  private static Duration lifeOf(Reply submit) {
    JsonNode receipt = submit.expect(201).json();
    return Duration.between(
        Instant.parse(receipt.path("acceptedAt").asText()),
        Instant.parse(receipt.path("expiresAt").asText()));
  }

  private static void assertRefused(Reply reply) {
    assertThat(reply.expect(400).code()).isEqualTo("VALIDATION_FAILED");
    assertThat(reply.text("detail")).contains("ttlSeconds");
  }
}

package io.restante.test.start;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.FaultServer;
import io.restante.test.harness.LiveSettings;
import io.restante.test.harness.Metrics;
import io.restante.test.harness.OnFaultServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.request.Refusals;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Settings that take effect at the next start. */
@OnFaultServer
class ChangedSettingsIT {

  private static final byte[] BODY = {1};
  private static final Map<String, Long> MONTH =
      Map.of("ttlSeconds", Duration.ofDays(30).toSeconds());

  private static final Map<String, String> SETTINGS =
      Map.of(
          "restante.db.migrate", "off",
          "restante.pipeline.workers", "1",
          "restante.mailbox.ttl.minimum", "PT1S",
          "restante.mailbox.ttl.maximum", "P1D",
          "restante.mailbox.tombstone.max-age", "never",
          "restante.mailbox.protocol-versions", "1, 2",
          "restante.idempotency.retention", "P30D",
          "restante.inbox.completed.max-age", "PT10M",
          "restante.inbox.dead.max-age", "P30D",
          "restante.token.lifetime.maximum", "P30D");

  private final OwnServer own = FaultServer.running();
  private RestMailbox mailbox;
  private String sender;

  /** The maximum TTL of the installation changes from 30 days to one day, and back. */
  @Test
  void higherMaximumTtlAppliesOnlyToNewEnvelopes() {
    try (LiveSettings clock = own.settings(0)) {
      Redeployment ear = Redeployment.on(own);
      assertThat(Metrics.all(own.node(0)))
          .as("metrics after the undeployment")
          .doesNotContain("restante_");
      Redeployment.Attempt attempt = ear.with(SETTINGS, () -> fillAndExpire(clock));
      ear.close();

      assertThat(attempt.deployed()).isTrue();
      assertThat(attempt.log())
          .contains("Messages can be delivered again for PT1H (restante.inbox.redelivery.longest)")
          .contains("their records are deleted after PT10M (restante.inbox.completed.max-age)");
      assertThat(mailbox.pendingIds()).isEmpty();
      assertThat(mailbox.acknowledge(sender, "m1")).containsExactly("NOT_FOUND");
      assertThat(life(mailbox.submit("m1", BODY, MONTH).expect(201).json()))
          .isEqualTo(Duration.ofDays(30));
    }
  }

  private void fillAndExpire(LiveSettings clock) {
    TestDomain domain = TestDomain.newDomain(own.admin(0));
    mailbox = domain.mailbox(Map.of("defaultTtlSeconds", 3_600));
    assertThat(domain.mailbox().get().expect(200).json().path("defaultTtlSeconds").asLong())
        .as("default TTL of a mailbox, reduced from 7 days to the maximum")
        .isEqualTo(Duration.ofDays(1).toSeconds());
    assertTokensEndAfterThirtyDays(domain);
    sender = own.admin(0).get("/whoami").expect(200).text("principalId");
    assertThat(life(mailbox.submit("m1", BODY, MONTH).expect(201).json()))
        .isEqualTo(Duration.ofDays(1));
    clock.set(
        "restante.clock.offset-millis",
        Long.toString(Duration.ofDays(1).plusSeconds(1).toMillis()));
    assertThat(mailbox.pendingIds()).isEmpty();
  }

  private static void assertTokensEndAfterThirtyDays(TestDomain domain) {
    String path = "/principals/" + domain.principal().id() + "/tokens";
    Instant now = Instant.now();
    Refusals.requireInvalid(
        domain.admin().post(path, Map.of("expiresAt", now.plus(Duration.ofDays(31)).toString())),
        "expiresAt");
    JsonNode token = domain.admin().get(path).expect(200).json().path("tokens").get(0);
    assertThat(
            Duration.between(
                Instant.parse(token.path("createdAt").asText()),
                Instant.parse(token.path("expiresAt").asText())))
        .isEqualTo(Duration.ofDays(30));
  }

  private static Duration life(JsonNode receipt) {
    return Duration.between(
        Instant.parse(receipt.path("acceptedAt").asText()),
        Instant.parse(receipt.path("expiresAt").asText()));
  }
}

package io.restante.test.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.contract.OwnResources;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Metrics;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.TestServer;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import io.restante.test.request.Refusals;
import io.restante.test.request.Rows;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The names of format 1, on data of this build. {@code FixturesIT} has its other fields and routes.
 */
@ExtendWith(OwnResources.class)
record DeprecatedNamesIT(TestDomain domain) {
  private static final Map<String, String> TARGET = Map.of("url", "http://127.0.0.1:9/");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"sealed\":false}",
        "{\"encrypted\":false}",
        "{\"sealed\":false,\"encrypted\":false}"
      })
  void sealedIsTheSameAsEncrypted(String request, RestMailbox mailbox) {
    JsonNode changed = domain.admin().put(mailbox.path(), request).expect(200).json();

    assertThat(changed.path("sealed")).isEqualTo(changed.path("encrypted")).hasToString("false");
  }

  @Test
  void differentValuesForSealedAndEncryptedAreRefused(RestMailbox mailbox) {
    Reply reply = mailbox.put(Map.of("sealed", false, "encrypted", true));

    Refusals.require(reply, 400, "VALIDATION_FAILED");
    assertThat(reply.text("detail")).contains("sealed", "encrypted");
  }

  @Test
  void wakeIsTheWebhookWithItsFormerErrorCode(RestMailbox mailbox) {
    RestClient admin = domain.admin();
    admin.put(mailbox.path() + "/wake", TARGET).expect(201);

    assertThat(admin.get(mailbox.path() + "/webhook").text("url")).isEqualTo(TARGET.get("url"));
    Refusals.require(
        admin.put(mailbox.path() + "/wake", Map.of("url", "http://localhost:9/")),
        400,
        "CALLBACK_REFUSED");
    admin.delete(mailbox.path() + "/wake").expect(204);
    admin.get(mailbox.path() + "/webhook").expect(404);
    assertThat(
            admin
                .get("/admin/audit?action=wake.remove&domain=" + domain.domain())
                .json()
                .findValuesAsText("action"))
        .containsExactly("webhook.remove");
  }

  @Test
  void inconsistentMailboxIsAlsoCalledDrifted(RestMailbox mailbox) {
    Rows.change("UPDATE mailbox SET pending_count = 9 WHERE name = ?", mailbox.name());

    JsonNode check = domain.admin().post("/admin/check", Map.of("domain", domain.domain())).json();
    domain
        .admin()
        .post("/admin/check/repair", Map.of("domain", domain.domain(), "mailbox", mailbox.name()))
        .expect(200);

    assertThat(check.path("drifted")).hasSize(1).isEqualTo(check.path("inconsistent"));
    assertThat(check.at("/drifted/0/driftedAt").asText())
        .isNotEmpty()
        .isEqualTo(check.at("/drifted/0/inconsistentSince").asText());
  }

  @Test
  void sealingCountsTheRowsOfEachKey(RestQueue queue, RestMailbox mailbox) {
    queue.enqueue("m").expect(201);
    mailbox.submit("encrypted").expect(201);
    domain.mailbox(Map.of("encrypted", false)).submit("clear").expect(201);

    // Timers may remove rows of other tests between the request and a count.
    await()
        .untilAsserted(
            () -> {
              JsonNode view = domain.admin().get("/admin/sealing").expect(200).json();
              JsonNode key = view.path("keys").get(0);
              assertThat(key.path("key")).isEqualTo(view.path("primaryKey"));
              assertThat(key.path("messages").asLong())
                  .isPositive()
                  .isEqualTo(rows("queue_body", key));
              assertThat(key.path("envelopes").asLong())
                  .isPositive()
                  .isEqualTo(rows("envelope", key));
              assertThat(view.path("clearEnvelopes").asLong())
                  .isPositive()
                  .isEqualTo(
                      Rows.count("SELECT COUNT(*) FROM envelope WHERE encryption_key IS NULL"));
              assertThat(view.path("left")).hasToString("0");
            });
  }

  @Test
  void metricsAlsoHaveTheirFormerNames(RestMailbox mailbox) {
    domain.admin().put(mailbox.path() + "/wake", TARGET).expect(201);
    mailbox.submit("announced").expect(201);

    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(
            () ->
                assertThat(Metrics.all(TestServer.process()))
                    .contains(
                        "\nrestante_wake_callbacks_total{",
                        "\nrestante_wake_waiting{",
                        "\nrestante_mailbox_drifted{",
                        "\nrestante_queue_drifted{"));
    domain.admin().delete(mailbox.path() + "/wake").expect(204);
  }

  private static long rows(String table, JsonNode key) {
    return Rows.count(
        "SELECT COUNT(*) FROM " + table + " WHERE encryption_key = ?", key.path("key").asLong());
  }
}

package io.restante.test.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.TestServer;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.request.Rows;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The gateway of a domain hangs, is busy, or answers after a crash of the database. */
@Tag("slow")
class GatewayFaultsIT extends WakeUpCase {
  private final RestMailbox mailbox = domain.mailbox();
  private final CompletableFuture<Void> release = new CompletableFuture<>();

  @AfterEach
  void endCalls() {
    release.complete(null);
  }

  @Test
  void devicesForWhichTheGatewayHangsDelayNoOther() {
    gateway.answering(
        call -> {
          if (new String(call.getRequestBody().readAllBytes(), UTF_8)
              .equals(callFor(mailbox.name()))) {
            call.sendResponseHeaders(204, -1);
          } else {
            release.join();
          }
        });
    register(domainWebhook, 0).expect(201);
    Stream.generate(domain::mailbox).limit(3).forEach(other -> other.submit("m1").expect(201));
    gateway.awaitCalls("/in", 3);
    TestServer.passTime(Duration.ofSeconds(10));
    release.complete(null);
    awaitEvents("o.last_error IS NOT NULL", 3);

    mailbox.submit("m1").expect(201);

    String own = "m.name = '" + mailbox.name() + "'";
    awaitEvents(own + " AND (o.state = 'DONE' OR o.last_error IS NOT NULL)", 1);
    assertThat(events(own + " AND o.state = 'DONE'")).as("without a postponement").isOne();
  }

  @Test
  void overviewReportsTheFailureUntilACallSucceeds() {
    gateway.answering(503);
    register(domainWebhook, 0).expect(201);
    assertThat(attention(domain.admin())).isEmpty();

    mailbox.submit("m1").expect(201);

    awaitEvents("o.last_error = 'HTTP_503'", 1);
    assertThat(attention(domain.principalWith("mailbox:manage").client()))
        .singleElement()
        .satisfies(
            entry -> {
              assertThat(Stream.of("reason", "resource", "sender", "code"))
                  .map(field -> entry.path(field).asText())
                  .containsExactly("FAILING", "mailboxes/*", "webhook", "HTTP_503");
              assertThat(entry.path("since").asText())
                  .isEqualTo(domain.admin().get(domainWebhook).text("failingSince"));
            });
    assertThat(
            attention(
                domain.principal(domain.grant("mailbox:manage", mailbox.resource())).client()))
        .isEmpty();
    gateway.answering(204);
    passDelay();
    assertThat(attention(domain.admin())).isEmpty();
  }

  @Test
  void envelopesDuringRetryAfterShareOneWaitingEvent() {
    answerWithRetryAfter(600);
    register(domainWebhook, 0).expect(201);

    for (int i = 0; i <= 5; i++) {
      mailbox.submit("m" + i).expect(201);
      awaitEvents(OPEN + " AND o.available_at < o.created_at + INTERVAL 500 SECOND", 0);
    }

    assertThat(events(OPEN)).isOne();
    assertThat(gateway.calls()).hasSize(1);
    gateway.answering(204);
    pass(DELAY + 1);
    passDelay();
    assertThat(gateway.calls()).hasSize(2);
  }

  @Test
  void retryAfterOfAFormerWebhookDoesNotHoldBackNewMail() {
    answerWithRetryAfter(3_600);
    register(domainWebhook, 0).expect(201);
    mailbox.submit("m1").expect(201);
    awaitEvents("o.last_error = 'HTTP_429'", 1);
    gateway.answering(503);
    register(domainWebhook, 0).expect(200);
    mailbox.submit("m2").expect(201);
    awaitEvents("o.state = 'DONE'", 1);

    gateway.answering(204);
    passDelay();

    assertThat(gateway.calls()).hasSize(3);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void envelopeWakesThatGetsTheSequenceOfALostOne(boolean arrivesDuringTheCall) {
    gateway.answering(
        call -> {
          release.join();
          call.sendResponseHeaders(204, -1);
        });
    register(domainWebhook, DELAY).expect(201);
    mailbox.submit("kept", new byte[0]).expect(201);
    mailbox.submit("lost", new byte[0]).expect(201);
    pass(DELAY);
    gateway.awaitCalls("/in", 1);

    loseLastSubmit();
    if (arrivesDuringTheCall) {
      mailbox.submit("later").expect(201);
    }
    release.complete(null);
    awaitEvents("o.state = 'DONE'", 1);
    mailbox.acknowledge(sender, "kept");
    if (!arrivesDuringTheCall) {
      mailbox.submit("later").expect(201);
    }

    passDelay();
    assertThat(gateway.calls()).hasSize(2);
  }

  @Test
  void positionThatAnEarlierReleaseHasLeftBeyondTheEndIsReplaced() {
    register(domainWebhook, DELAY).expect(201);
    Rows.change("UPDATE mailbox SET woken_sequence = 5 WHERE id = ?", mailboxId());

    mailbox.submit("m1").expect(201);
    passDelay();

    assertThat(gateway.calls()).hasSize(1);
    assertThat(Rows.count("SELECT woken_sequence FROM mailbox WHERE id = ?", mailboxId())).isOne();
  }

  /** Leaves the rows as a crash of the database does that loses the second, empty envelope. */
  private void loseLastSubmit() {
    Rows.change("DELETE FROM envelope WHERE mailbox_id = ? AND sequence = 2", mailboxId());
    Rows.change(
        "UPDATE mailbox SET next_sequence = 2, pending_count = 1 WHERE id = ?", mailboxId());
  }

  private Object mailboxId() {
    return Rows.mailbox(domain.domain(), mailbox.name()).get("id");
  }

  private void answerWithRetryAfter(int seconds) {
    gateway.answering(
        call -> {
          call.getResponseHeaders().set("Retry-After", String.valueOf(seconds));
          call.sendResponseHeaders(429, -1);
        });
  }

  /** Leaves out the entries of nodes, which a moved clock causes. */
  private List<JsonNode> attention(RestClient caller) {
    JsonNode entries = caller.get(domainPath + "/overview").expect(200).json().path("attention");
    return StreamSupport.stream(entries.spliterator(), false)
        .filter(entry -> !entry.path("reason").asText().equals("NODE"))
        .toList();
  }
}

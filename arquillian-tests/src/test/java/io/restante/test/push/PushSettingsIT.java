package io.restante.test.push;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.contract.ResourceRows;
import io.restante.test.fixture.RestLeases;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.queue.RestQueue;
import io.restante.test.request.Refusals;
import io.restante.test.request.Rows;
import io.restante.test.webhook.WebhookReceiver;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The routes of pushes. */
class PushSettingsIT extends PushCase {
  PushSettingsIT() {
    super(RestClient.admin());
  }

  @ParameterizedTest
  @EnumSource(Kind.class)
  void pushIsCreatedReplacedListedAndDeleted(Kind kind) {
    RestLeases<?, ?> source = source(kind, Map.of());
    String url = endpoint.url("/run?key=hidden");
    Map<String, ?> settings =
        Map.of("url", url, "body", "PAYLOAD", "timeoutSeconds", 600, "concurrency", 32);

    String secret = push(source, settings).expect(201).text("secret");

    settings.forEach(
        (field, value) ->
            assertThat(state(source).path(field).asText()).isEqualTo(value.toString()));
    assertThat(state(source).toString()).doesNotContain(secret);
    assertThat(
            Rows.count(
                "SELECT COUNT(*) FROM push WHERE INSTR(target, 'hidden') OR INSTR(target, ?)",
                secret))
        .isZero();
    JsonNode replaced = push(source, Map.of()).expect(200).json();
    assertThat(
            Stream.of("body", "timeoutSeconds", "concurrency")
                .map(field -> replaced.path(field).asText()))
        .containsExactly("DELIVERY", "30", "8");
    assertThat(domain.admin().get(inDomain("pushes")).json().path("pushes"))
        .containsExactly(replaced);
    assertThat(domain.admin().get(inDomain("pushes?prefix=other")).json().path("pushes")).isEmpty();

    source.caller().delete(source.path() + "/push").expect(204);

    Refusals.require(source.caller().get(source.path() + "/push"), 404, "NOT_FOUND");
    Refusals.require(source.caller().delete(source.path() + "/push"), 404, "NOT_FOUND");
    assertThat(source.caller().get(source.path() + "/push").text("detail"))
        .endsWith("has no push.");
    assertThat(source.caller().get(source.path() + "x/push").text("detail")).doesNotContain("push");
    assertThat(domain.audit("push.set").findValuesAsText("resource"))
        .containsExactly(source.resource(), source.resource());
    assertThat(domain.audit("push.set").toString()).doesNotContain("hidden");
    assertThat(domain.audit("push.delete").findValuesAsText("resource"))
        .containsExactly(source.resource());
  }

  @Test
  @Tag("slow")
  void callerMayChooseTheSecret() throws GeneralSecurityException {
    RestLeases<?, ?> source = source(Kind.QUEUE, Map.of());
    String chosen = "whsec_" + "AbCd".repeat(8);

    assertThat(
            push(source, Map.of("secret", chosen, "url", endpoint.url("/own"))).expect(201).text())
        .doesNotContain("AbCd");
    ((RestQueue) source).enqueue("m1").expect(201);

    WebhookReceiver.Call call = endpoint.awaitCalls("/own", 1).get(0);
    assertThat(call.header("webhook-signature")).isEqualTo(call.pushSignature(chosen));
    assertThat(push(source, Map.of("secret", "whsec_hidden")).expect(400).text())
        .contains("24 to 64 bytes")
        .doesNotContain("hidden");
    push(source, Map.of("secret", chosen, "newSecret", true)).expect(400);
  }

  @ParameterizedTest
  @EnumSource(Kind.class)
  void onlyAManagerSeesAPushAndItEndsWithItsSource(Kind kind) {
    RestLeases<?, ?> source = source(kind, Map.of());
    push(source, Map.of()).expect(201);
    RestClient consumer =
        domain
            .principalWith("queue:consume", "queue:inspect", "group:consume", "topic:read")
            .client();

    Refusals.require(consumer.get(source.path() + "/push"), 403, "FORBIDDEN");
    Refusals.require(
        consumer.put(source.path() + "/push", Map.of("url", endpoint.url(RUN))), 403, "FORBIDDEN");
    Refusals.require(consumer.delete(source.path() + "/push"), 403, "FORBIDDEN");
    assertThat(consumer.get(inDomain("pushes")).expect(200).text("total")).isEqualTo("0");

    source.delete(false).expect(204);
    source.put(Map.of()).expect(201);
    Refusals.require(source.caller().get(source.path() + "/push"), 404, "NOT_FOUND");
  }

  @Test
  void headersAreSentButNeverShownAndStayOnlyWithTheirUrl() {
    RestQueue queue = RestQueue.in(domain, Map.of());
    Reply created = push(queue, Map.of("headers", Map.of("Authorization", "Bearer hidden")));
    assertThat(created.expect(201).text()).contains("[\"Authorization\"]").doesNotContain("hidden");
    assertThat(Rows.count("SELECT COUNT(*) FROM push WHERE INSTR(headers, 'hidden')")).isZero();

    push(queue, Map.of("concurrency", 2)).expect(200);
    Refusals.requireInvalid(push(queue, Map.of("url", endpoint.url("/other"))), "headers");
    queue.enqueue("m1").expect(201);
    assertThat(endpoint.awaitCalls(RUN, 1).get(0).header("Authorization"))
        .isEqualTo("Bearer hidden");

    assertThat(push(queue, Map.of("headers", Map.of())).expect(200).json().has("headerNames"))
        .isFalse();
    queue.enqueue("m2").expect(201);
    assertThat(endpoint.awaitCalls(RUN, 2).get(1).header("Authorization")).isNull();
  }

  @Test
  void wrongSettingsAreRefusedWithTheirField() {
    RestQueue queue = RestQueue.in(domain, Map.of());
    for (Map<String, ?> wrong :
        List.<Map<String, ?>>of(
            Map.of("url", "ftp://127.0.0.1/"),
            Map.of("body", "ALL"),
            Map.of("timeoutSeconds", 0),
            Map.of("timeoutSeconds", 601),
            Map.of("concurrency", 0),
            Map.of("concurrency", 33))) {
      Reply reply = push(queue, wrong);
      Refusals.require(reply, 400, "VALIDATION_FAILED");
      assertThat(reply.text("detail")).contains(wrong.keySet());
    }
    assertThat(queue.caller().put(queue.path() + "/push", Map.of()).text("detail"))
        .contains("url is required");
    Refusals.require(domain.admin().get("/domains/%F0%9F%93%A6/pushes"), 400, "VALIDATION_FAILED");
    Reply unlisted = push(queue, Map.of("url", "http://127.0.0.2:9/"));
    Refusals.require(unlisted, 400, "WEBHOOK_REFUSED");
    assertThat(unlisted.text("detail")).contains("restante.push.allowed-hosts");
    queue.caller().get(queue.path() + "/push").expect(404);
  }

  @Test
  void damagedPushBacksOffAndAPutGivesItANewSecret() {
    RestQueue queue = RestQueue.in(domain, ONE_ATTEMPT);
    push(queue, Map.of()).expect(201);
    ResourceRows.of("queue", queue.domain(), queue.name())
        .change(
            "UPDATE push SET target = CONCAT(target, 'x'), revision = revision + 1 WHERE queue_id = %d");
    queue.enqueue("m1").expect(201);

    awaitFailing(queue, "STORAGE_DAMAGED");
    assertThat(state(queue).has("url")).isFalse();

    assertThat(push(queue, Map.of()).expect(200).text("secret")).startsWith("whsec_");
    awaitFinished(queue);
  }
}

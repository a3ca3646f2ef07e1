package io.restante.test.protection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.fixture.RestResource;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.Reply;
import io.restante.test.queue.RestQueue;
import io.restante.test.request.Refusals;
import io.restante.test.topic.RestTopic;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Only callers with {@code protected:write} store protected parts, and only readers uncover them.
 */
class ProtectedWritesIT {
  private static Vault vault;

  @BeforeAll
  static void store() {
    vault = new Vault();
  }

  @Test
  void contentWithAProtectedPartNeedsTheGrantOnEachWay() {
    String message =
        "{\"queue\":\"%s\",\"messageId\":\"new\",%s}".formatted(vault.queue.name(), Vault.CONTENT);
    String item = "{\"queue\":\"%s\",%s}".formatted(vault.queue.name(), Vault.CONTENT);
    Map<String, ?> onlyHeader = Map.of("headers", Map.of("SECRET", "x"));

    List<Reply> refused =
        List.of(
            vault.send(vault.admin, "new"),
            vault.queue.enqueue("new", onlyHeader),
            vault.publish(vault.admin, "new"),
            vault.admin.post(vault.path("/commands"), "{\"messages\":[" + message + "]}"),
            vault.admin.put(
                vault.path("/schedules/daily"), "{\"every\":\"PT24H\",\"send\":" + item + "}"),
            vault
                .admin
                .with("If-None-Match", "*")
                .put(
                    vault.path("/sagas/s1"),
                    "{\"data\":1,\"steps\":[{\"step\":\"a\",\"undo\":" + item + "}]}"),
            vault.collection.write("other", Map.of("plain", 1)),
            vault.collection.deleteRecord("r1"));

    assertThat(refused)
        .allSatisfy(
            reply ->
                assertThat(reply.expect(403).text("detail"))
                    .contains("protected:write")
                    .doesNotContain(Vault.MARKER));
    assertThat(vault.admin.post(vault.path("/messages"), "{\"items\":[" + message + "]}").text())
        .contains("FORBIDDEN");
    assertThat(vault.domain.audit("protected.write").findValuesAsText("outcome"))
        .containsOnly("FORBIDDEN");
    vault.queue.inspect("new").expect(404);
  }

  @Test
  void otherContentNeedsNoGrantAndATrustedCallerStoresAll() {
    Vault own = new Vault();

    own.queue.enqueue("plain").expect(201);
    own.topic.publish("plain").expect(201);
    own.send(own.trusted.client(), "m2").expect(201);
    own.publish(own.trusted.client(), "e3").expect(201);
    own.write(own.trusted.client()).expect(200);
  }

  @Test
  void redriveNeedsBothGrants() {
    Vault own = new Vault();
    own.queue.parkAll();
    own.group.result("nack", own.group.take(), Map.of("final", true));

    for (String capability : List.of("protected:read", "protected:write")) {
      TestPrincipal half = own.domain.principalWith("admin", capability);
      Refusals.require(own.queue.as(half).act("redrive", "m1"), 403, "FORBIDDEN");
      Refusals.require(own.queue.as(half).startRedrive(Map.of("max", 1)), 403, "FORBIDDEN");
      Refusals.require(own.group.as(half).redrive(Map.of("max", 1)), 403, "FORBIDDEN");
    }
    own.queue.as(own.trusted).act("redrive", "m1").expect(200);
    own.group.as(own.trusted).redrive(Map.of("max", 1)).expect(200);
  }

  @Test
  void onlyAReaderRemovesAPart() {
    RestQueue queue =
        RestQueue.in(vault.domain, Map.of("protected", Map.of("fields", List.of("/card"))));

    assertThat(
            queue
                .put(Map.of("maxAttempts", 2))
                .expect(200)
                .json()
                .at("/protected/fields/0")
                .asText())
        .isEqualTo("/card");
    assertThat(queue.put(Vault.PROTECTED).expect(200).json().at("/protected/fields")).hasSize(3);
    for (RestResource<?> resource : List.of(queue, vault.topic, vault.collection)) {
      Refusals.require(resource.put(Map.of("protected", Map.of())), 403, "FORBIDDEN");
    }

    assertThat(
            queue
                .as(vault.trusted)
                .put(Map.of("protected", Map.of()))
                .expect(200)
                .json()
                .has("protected"))
        .isFalse();
    assertThat(vault.domain.audit("queue.change").get(0).path("detail").asText())
        .isEqualTo("protected: 0 fields, 0 headers");
    queue.enqueue("m", Map.of("payload", Map.of("card", 1))).expect(201);
  }

  @Test
  void grantOfTheCapabilitiesIsAudited() {
    JsonNode records =
        vault
            .admin
            .get("/admin/audit?action=principal.grants&resource=principals/" + vault.trusted.id())
            .expect(200)
            .json();

    assertThat(records.findValuesAsText("detail"))
        .containsExactly("with protected:read, protected:write");
  }

  @Test
  void contradictoryProtectionIsRefused() {
    RestTopic filtered = RestTopic.in(vault.domain, Map.of("filterHeaders", List.of("Secret")));

    Refusals.require(filtered.put(Vault.PROTECTED), 409, "CONFLICT");
    Refusals.require(vault.topic.put(Map.of("filterHeaders", List.of("secret"))), 409, "CONFLICT");
    assertThat(vault.collection.put(Vault.PROTECTED).expect(400).text("detail"))
        .startsWith("protected.headers must be empty");
    assertThat(
            vault
                .queue
                .put(Map.of("protected", Map.of("fields", List.of("card"))))
                .expect(400)
                .text("detail"))
        .startsWith("protected.fields[0] must be a JSON Pointer");
    assertThat(filtered.get().json().has("protected")).isFalse();
  }

  @Test
  @Tag("slow")
  void forwardBacksOffUntilItsPrincipalMayReadTheParts() {
    TestPrincipal operator = vault.domain.principalWith("admin");
    RestQueue source = RestQueue.in(vault.domain, Map.of());
    RestQueue target = RestQueue.in(vault.domain, Vault.PROTECTED).as(vault.trusted);
    String forward = source.path() + "/forward";
    Map<String, ?> to = Map.of("domain", target.domain(), "queue", target.name());
    operator.client().put(forward, to).expect(201);
    try {
      source.put(Vault.PROTECTED).expect(200);
      source.as(vault.trusted).enqueue("m", Map.of("payload", Map.of("card", 1))).expect(201);
      await()
          .atMost(Duration.ofMinutes(1))
          .until(
              () ->
                  vault.admin.get(forward).json().at("/failing/code").asText().equals("FORBIDDEN"));
      assertThat(target.counter("storedMessages")).isZero();
      Refusals.require(operator.client().put(forward, to), 403, "FORBIDDEN");

      vault.trusted.client().put(forward, to).expect(200);

      assertThat(target.take(Map.of("waitSeconds", 25)).payload().has("card")).isTrue();
    } finally {
      vault.admin.delete(forward);
    }
  }
}

package io.restante.test.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.contract.ResourceRows;
import io.restante.test.encryption.StoredBodies;
import io.restante.test.fixture.Lease;
import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.group.RestGroup;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.inbox.InboxRows;
import io.restante.test.privacy.Erasures;
import io.restante.test.queue.RestQueue;
import io.restante.test.topic.RestTopic;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;

/**
 * Runs the steps of an {@link OutdatedDialog}, which a semicolon separates. A path without a
 * leading slash is in the domain.
 *
 * <ul>
 *   <li>{@code PUT path body}, {@code POST path body} and {@code DELETE path} must succeed. {@code
 *       PUT@1} expects the revision 1, and {@code PUT@0} that there is none.
 *   <li>{@code GET path field=pattern} waits until the values of a field match, joined by commas.
 *       The field can be a JSON Pointer.
 *   <li>{@code FAIL path} and {@code ACK path} settle the next delivery of a queue or a group.
 *   <li>{@code LEASE path} keeps the next delivery of a queue, and {@code RETURN path} fails it.
 *   <li>{@code AWAIT path} waits for the end of an erasure.
 *   <li>{@code GRANT capability} replaces the grants of the principal.
 *   <li>{@code DAMAGE sequence} damages an envelope of the mailbox {@code a}, {@code MISCOUNT name}
 *       the counters of a queue, and {@code DEAD id} adds a dead message to the inbox {@code a}.
 *   <li>{@code MEND sequence} undoes the damage of an envelope in the quarantine.
 * </ul>
 *
 * @param name the name of the principal
 * @param url the address of a receiver
 * @param leases the deliveries that it keeps
 */
record Colleague(
    TestDomain domain, TestPrincipal principal, String name, String url, Deque<Lease> leases) {

  static Colleague in(TestDomain domain, String url) {
    TestPrincipal principal = domain.principal();
    String name = domain.admin().get("/principals/" + principal.id()).text("name");
    return new Colleague(domain, principal, name, url, new ArrayDeque<>());
  }

  void run(String steps) {
    if (!steps.isEmpty()) {
      for (String step : filled(steps).split("; ", -1)) {
        String[] parts = step.split(" ", 3);
        run(parts[0], parts[1], parts.length > 2 ? parts[2] : "{}");
      }
    }
  }

  private void run(String verb, String object, String rest) {
    String path = object.startsWith("/") ? object : "/domains/" + domain.domain() + "/" + object;
    switch (verb) {
      case "GET" -> awaitValues(path, rest.split("=", 2));
      case "FAIL" -> settle(object, "nack", Map.of("reason", "BROKEN"));
      case "ACK" -> settle(object, "ack", Map.of());
      case "LEASE" -> leases.add(queue(object).take());
      case "RETURN" -> queue(object).result("nack", leases.remove());
      case "MEND" ->
          StoredBodies.of(domain.mailboxNamed("a")).flipQuarantined(Long.parseLong(object), 20);
      case "AWAIT" -> Erasures.awaitEnd(domain.admin(), path);
      case "GRANT" -> domain.replaceGrants(principal, domain.grant(object, "*"));
      case "DAMAGE" -> StoredBodies.of(domain.mailboxNamed("a")).flip(Long.parseLong(object), 20);
      case "DEAD" -> new InboxRows(domain.domain(), "a").dead(object, 1);
      case "MISCOUNT" ->
          ResourceRows.of("queue", domain.domain(), object)
              .change(
                  "UPDATE queue_counter SET stored_messages = 9,"
                      + " inconsistent_since = UTC_TIMESTAMP(3) WHERE queue_id = %d");
      default -> send(verb.split("@", 2), path, rest);
    }
  }

  /** Replaces the placeholders, and single quotes by those of JSON. */
  String filled(String text) {
    return text.replace('\'', '"')
        .replace("$ADMIN", text.contains("$ADMIN") ? adminId() : "")
        .replace("$DOMAIN", domain.domain())
        .replace("$URL", url)
        .replace("$PRINCIPAL", principal.id())
        .replace("$NAME", name);
  }

  private void send(String[] methodAndRevision, String path, String body) {
    String method = methodAndRevision[0];
    RestClient caller = domain.admin();
    if (methodAndRevision.length > 1) {
      String revision = methodAndRevision[1];
      caller =
          revision.equals("0")
              ? caller.with("If-None-Match", "*")
              : caller.with("If-Match", revision);
    }
    Reply reply = caller.send(method, path, method.equals("DELETE") ? null : body);
    assertThat(reply.status()).as(reply.toString()).isLessThan(300);
  }

  private void awaitValues(String path, String[] fieldAndPattern) {
    String field = fieldAndPattern[0];
    await()
        .atMost(Duration.ofSeconds(30))
        .pollDelay(Duration.ZERO)
        .untilAsserted(
            () -> {
              JsonNode json = domain.admin().get(path).expect(200).json();
              String values =
                  field.startsWith("/")
                      ? json.at(field).asText()
                      : String.join(",", json.findValuesAsText(field));
              assertThat(values).as("%s of %s", field, json).matches(fieldAndPattern[1]);
            });
  }

  private void settle(String resource, String how, Map<String, ?> fields) {
    String[] names = resource.split("/", -1);
    if (names[0].equals("queues")) {
      RestQueue queue = queue(resource);
      queue.result(how, queue.take(), fields);
    } else {
      RestGroup group = RestGroup.named(RestTopic.named(domain, names[1]), names[3]);
      group.result(how, group.take(), fields);
    }
  }

  private RestQueue queue(String resource) {
    return RestQueue.named(domain, resource.substring("queues/".length()));
  }

  private String adminId() {
    return domain.admin().get("/whoami").text("principalId");
  }
}

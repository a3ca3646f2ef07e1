package io.restante.test.overview;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.contract.OwnResources;
import io.restante.test.encryption.StoredBodies;
import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.TestServer;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import io.restante.test.request.Refusals;
import io.restante.test.request.Rows;
import io.restante.test.start.Timers;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The filters and fields by which operators find messages, envelopes, principals and nodes. */
@ExtendWith(OwnResources.class)
record InspectionIT(TestDomain domain) {
  @Test
  void messagesAreFoundByKeyHolderAndReasonAndSayWhyTheyWait() {
    RestQueue queue = RestQueue.in(domain, Map.of("ordering", "STRICT_PER_KEY", "maxAttempts", 1));
    TestPrincipal consumer = domain.principal(domain.grant("queue:consume", "*"));
    queue.enqueueOrdered("failed", "x").expect(201);
    queue.result("nack", queue.take(), Map.of("reason", "NO_STOCK"));
    queue.enqueueOrdered("head", "k").expect(201);
    queue.enqueueOrdered("behind", "k").expect(201);
    queue.as(consumer).take();

    assertThat(list(queue, "key=k").findValuesAsText("messageId"))
        .containsExactly("head", "behind");
    assertThat(list(queue, "key=k&state=READY").findValuesAsText("messageId"))
        .containsExactly("behind");
    assertThat(list(queue, "holder=" + consumer.id()).findValuesAsText("messageId"))
        .containsExactly("head");
    assertThat(list(queue, "reason=NO_STOCK").findValuesAsText("messageId"))
        .containsExactly("failed");
    assertThat(list(queue, "").findValues("notDeliverable")).isEmpty();
    assertThat(list(queue, "explain=true").findValuesAsText("why"))
        .containsExactly("PARKED", "LEASED", "BEHIND_HEAD");
    Refusals.requireInvalid(domain.admin().get(queue.path() + "/messages?holder=bob"), "holder");
  }

  @Test
  void auditIsFilteredByMessageAndByTheStartOfAnAction() {
    RestQueue queue = RestQueue.in(domain, Map.of());
    queue.enqueueAll(List.of("m1", "m2"));
    queue.payload("m1").expect(200);
    queue.act("cancel", "m1").expect(200);
    queue.act("cancel", "m2").expect(200);

    JsonNode records =
        domain
            .admin()
            .get("/admin/audit?messageId=m1&resource=" + queue.resource())
            .expect(200)
            .json();
    assertThat(records.findValuesAsText("action"))
        .containsExactly("message.cancel", "message.read");
    assertThat(records.findValuesAsText("messageId")).containsOnly("m1");
    assertThat(
            domain
                .admin()
                .get("/admin/audit?action=message.*&resource=" + queue.resource())
                .json()
                .path("records"))
        .hasSize(3);
    Refusals.requireInvalid(domain.admin().get("/admin/audit?messageId=m1"), "resource");
  }

  @Test
  void stoppedRedriveKeepsItsProgressAndEndsOnce() {
    RestQueue queue = RestQueue.in(domain, Map.of("maxAttempts", 1));
    queue.enqueueAll(IntStream.range(0, 90).mapToObj(i -> "m" + i).toList());
    queue.parkAll();
    String done = queue.startRedrive(Map.of("max", 1)).expect(202).text("jobId");
    queue.awaitRedrive(done);
    String job =
        queue.startRedrive(Map.of("max", 89, "ratePerSecond", 1)).expect(202).text("jobId");
    await()
        .atMost(Duration.ofSeconds(30))
        .until(() -> queue.redrive(job).path("redriven").asInt() > 0);
    String jobs = queue.path() + "/dead-letters/redrive";
    RestClient reader = domain.principal(domain.grant("deadletter:read", "*")).client();

    reader.delete(jobs + "/" + job).expect(403);
    for (String stopped : List.of(job, job, done)) {
      domain.admin().delete(jobs + "/" + stopped).expect(204);
    }

    JsonNode list = reader.get(jobs).expect(200).json();
    assertThat(list.findValuesAsText("jobId")).containsExactly(job, done);
    assertThat(list.findValuesAsText("state")).containsOnly("DONE");
    assertThat(list.at("/jobs/0/stopped").asBoolean()).isTrue();
    assertThat(list.at("/jobs/1").has("stopped")).isFalse();
    assertThat(queue.counter("deadLetterMessages"))
        .isPositive()
        .isEqualTo(89 - list.at("/jobs/0/redriven").asLong());
    assertThat(
            Rows.count(
                "SELECT COUNT(*) FROM queue_redrive WHERE redrive_id = ? AND next_at IS NULL", job))
        .isEqualTo(1);
    assertThat(
            domain
                .admin()
                .get("/admin/audit?action=dead-letters.redrive.stop&resource=" + queue.resource())
                .json()
                .path("records"))
        .hasSize(1);
    domain.admin().delete(jobs + "/unknown").expect(404);
  }

  @Test
  void managerSeesEnvelopesWithoutContentAndWhichAreDamaged() {
    RestMailbox mailbox = domain.mailbox();
    mailbox.submit("small", new byte[10]).expect(201);
    mailbox.submit("damaged", new byte[20]).expect(201);
    mailbox.submit("large", new byte[40_000]).expect(201);
    StoredBodies.of(mailbox).flip(2, 20);
    RestMailbox managed = mailbox.as(domain.principal(domain.grant("mailbox:manage", "*")));

    JsonNode page = managed.pull("content=false").expect(200).json();
    assertThat(page.findValuesAsText("bodyBytes")).containsExactly("10", "20", "40000");
    assertThat(page.findValuesAsText("damaged")).containsExactly("false", "true", "false");
    assertThat(page.findValues("body")).isEmpty();
    String cursor = managed.pull("content=false&limit=2").text("nextCursor");
    assertThat(RestMailbox.ids(mailbox.pull("content=false&cursor=" + cursor)))
        .containsExactly("large");
    managed.pull("").expect(403);
    mailbox.as(domain.receiver()).pull("content=false").expect(403);
    Refusals.requireInvalid(managed.pull("content=false&waitSeconds=1"), "waitSeconds");
    mailbox.delete(true).expect(204);
  }

  @Test
  void principalsHavePagesByName() {
    String prefix = TestDomain.unique("p");
    for (String name : List.of("c", "a", "b")) {
      domain
          .admin()
          .post("/principals", Map.of("name", prefix + name, "kind", "DEVICE"))
          .expect(201);
    }

    JsonNode first = domain.admin().get("/principals?limit=2&prefix=" + prefix).expect(200).json();
    JsonNode second =
        domain
            .admin()
            .get("/principals?prefix=" + prefix + "&cursor=" + first.path("nextCursor").asText())
            .json();

    assertThat(first.findValuesAsText("name")).containsExactly(prefix + "a", prefix + "b");
    assertThat(first.path("total").asInt()).isEqualTo(3);
    assertThat(second.findValuesAsText("name")).containsExactly(prefix + "c");
    assertThat(second.path("hasMore").asBoolean(true)).isFalse();
    assertThat(domain.admin().get("/principals").json().fieldNames())
        .toIterable()
        .containsExactly("principals");
  }

  @Test
  void principalsAreFoundByAResourceOfTheirGrants() {
    TestPrincipal exact = domain.principal(domain.grant("queue:consume", "queues/orders.eu"));
    TestPrincipal byPrefix = domain.principal(domain.grant("queue:enqueue", "queues/orders.*"));
    TestPrincipal disabled = domain.principal(domain.grant("queue:consume", "*"));
    TestPrincipal other = domain.principal(domain.grant("queue:consume", "queues/orders"));
    TestPrincipal elsewhere = domain.principal(new TestDomain.Grant("other", "admin", "*"));
    domain.admin().delete("/principals/" + disabled.id()).expect(204);

    for (TestPrincipal principal : List.of(exact, byPrefix, disabled, other, elsewhere)) {
      String name = domain.admin().get("/principals/" + principal.id()).text("name");
      JsonNode page =
          domain
              .admin()
              .get(
                  "/principals?resource=queues/orders.eu&domain="
                      + domain.domain()
                      + "&prefix="
                      + name)
              .expect(200)
              .json();
      assertThat(page.path("principals"))
          .hasSize(List.of(exact, byPrefix).contains(principal) ? 1 : 0);
    }
    Refusals.requireInvalid(domain.admin().get("/principals?resource=queues/orders"), "domain");
  }

  @Test
  void tokenHasTheDayOfItsLastUse() {
    TestPrincipal principal = domain.sender();
    String tokens = "/principals/" + principal.id() + "/tokens";
    assertThat(domain.admin().get(tokens).json().findValues("lastUsedAt")).isEmpty();
    Instant before = TestServer.now().truncatedTo(ChronoUnit.DAYS);

    principal.client().get("/whoami").expect(200);
    Timers.trigger("store the last uses of tokens");

    JsonNode used =
        await()
            .atMost(Duration.ofSeconds(30))
            .until(
                () -> domain.admin().get(tokens).json().at("/tokens/0/lastUsedAt"),
                JsonNode::isTextual);
    assertThat(Instant.parse(used.asText()))
        .isIn(before, TestServer.now().truncatedTo(ChronoUnit.DAYS));
  }

  @Test
  void nodesHaveTheirReadinessAndASilentOneNeedsAttention() {
    String silent = TestDomain.unique("node");
    Rows.change(
        "INSERT INTO node (name, instance, version_instance, schema_version, encryption_key, seen_at)"
            + " SELECT ?, 'i1', 'i1', MAX(last_migration), 1, UTC_TIMESTAMP(3) - INTERVAL 1 HOUR"
            + " FROM admitted_build",
        silent);
    try {
      await()
          .atMost(Duration.ofSeconds(30))
          .untilAsserted(
              () -> {
                Timers.trigger("report that this node runs");
                Timers.trigger("report the readiness of this node");
                assertThat(domain.admin().get("/admin/nodes").expect(200).json().path("nodes"))
                    .anyMatch(
                        node ->
                            node.path("name").asText().equals(silent)
                                && node.path("status").asText().equals("SILENT"))
                    .anyMatch(
                        node ->
                            node.has("startedAt")
                                && node.at("/checks/0/name").asText().equals("database"));
              });
      String overview = "/domains/" + domain.domain() + "/overview";
      assertThat(domain.admin().get(overview).json().findValuesAsText("resource"))
          .contains("nodes/" + silent);
      assertThat(
              domain
                  .principal(domain.grant("admin", "*"))
                  .client()
                  .get(overview)
                  .json()
                  .path("attention"))
          .isEmpty();
    } finally {
      Rows.change("DELETE FROM node WHERE name = ?", silent);
    }
  }

  private JsonNode list(RestQueue queue, String query) {
    return domain.admin().get(queue.path() + "/messages?" + query).expect(200).json();
  }
}

package io.restante.test.overview;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.contract.OwnResources;
import io.restante.test.fixture.TestDomain;
import io.restante.test.group.RestGroup;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.TestServer;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import io.restante.test.record.RestCollection;
import io.restante.test.request.Refusals;
import io.restante.test.request.Rows;
import io.restante.test.route.QueueCalls;
import io.restante.test.topic.RestTopic;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The totals of a domain, and what needs attention in it. */
@ExtendWith(OwnResources.class)
record OverviewIT(TestDomain domain) {
  private static final Map<String, Object> ONE_ATTEMPT = Map.of("maxAttempts", 1);

  @AfterAll
  static void deleteForwards() {
    QueueCalls.deleteForwards();
  }

  @Test
  void newDeadLettersAndFullResourcesNeedAttention() {
    RestQueue failing = queue("failing", ONE_ATTEMPT, 3);
    failing.parkAll();
    failing.act("cancel", "m0").expect(200);
    queue("full", Map.of("maxStoredMessages", 10), 9);
    queue("roomy", Map.of("maxStoredMessages", 10), 8);
    RestMailbox mailbox = domain.mailbox(Map.of("maxPendingCount", 1));
    mailbox.submit("m").expect(201);
    RestTopic refusing = RestTopic.in(domain, Map.of("maxEvents", 1, "whenFull", "REFUSE"));
    refusing.publish("e").expect(201);
    RestTopic.in(domain, Map.of("maxEvents", 1, "whenFull", "DROP_OLDEST"))
        .publish("e")
        .expect(201);
    RestCollection collection = RestCollection.in(domain, Map.of("maxRecords", 1));
    collection.write("k", 1).expect(201);

    assertThat(attention(domain.admin()))
        .containsExactly(
            "DEAD_LETTERS queues/failing 2",
            "NEARLY_FULL " + collection.resource() + " 100",
            "NEARLY_FULL " + mailbox.resource() + " 100 maxPendingCount",
            "NEARLY_FULL queues/full 90",
            "NEARLY_FULL " + refusing.resource() + " 100");
    assertThat(get(domain.admin(), "/topics?sort=fullPercent").at("/topics/0/fullPercent").asInt())
        .isEqualTo(100);
    assertThat(
            get(domain.admin(), "/collections?sort=fullPercent")
                .at("/collections/0/fullPercent")
                .asInt())
        .isEqualTo(100);
  }

  @Test
  @Tag("slow")
  void queuesThatStandStillNeedAttentionAfterTheirTimes() {
    queue("failing", ONE_ATTEMPT, 2).parkAll();
    RestQueue served = queue("served", Map.of(), 5);
    RestQueue still = queue("still", Map.of(), 3);
    RestQueue paused = queue("paused", Map.of(), 4);
    domain.admin().post(paused.path() + "/pause", null).expect(200);
    Rounds.begin();
    RestQueue late = queue("late", ONE_ATTEMPT, 2);
    late.result("nack", late.take());
    Rounds.next();
    late.result("nack", late.take());
    assertThat(attention(domain.admin()))
        .contains("DEAD_LETTERS queues/late 2")
        .noneMatch(entry -> entry.startsWith("NOT_RECEIVED"));

    Rounds.runAfter(Duration.ofMinutes(6));
    served.result("ack", served.take());
    assertThat(attention(domain.admin()))
        .filteredOn(entry -> !entry.startsWith("DEAD"))
        .containsExactly("NOT_RECEIVED queues/still 3");

    still.drain();
    served.drain();
    Rounds.runAfter(Duration.ofMinutes(61));
    assertThat(attention(domain.admin())).containsExactly("PAUSED queues/paused 4");
  }

  @Test
  @Tag("slow")
  void groupsHaveTheReasonAndTheLagOfTheirSingleAnswers() {
    RestTopic topic = RestTopic.in(domain, Map.of("pinSeconds", 600));
    RestGroup absent = RestGroup.of(topic, Map.of());
    RestGroup full = RestGroup.of(topic, Map.of("maxWindow", 1, "maxLeaseSeconds", 900));
    RestGroup parked = RestGroup.of(topic, Map.of("maxAttempts", 1, "parkedHead", "PAUSE"));
    RestGroup keyed =
        RestGroup.of(topic, Map.of("ordering", "STRICT_PER_KEY", "maxLeaseSeconds", 900));
    RestGroup done = RestGroup.of(topic, Map.of());
    absent.publishWithKeys("a1", "a2", "a3");
    full.take(Map.of("maxEvents", 1, "leaseSeconds", 900));
    parked.result("nack", parked.lease(1).get(0));
    keyed.receive(Map.of("maxEvents", 3, "leaseSeconds", 900)).expect(200);
    done.consume(3);
    TestServer.advanceClock(Duration.ofSeconds(301));

    assertThat(attention(domain.admin()))
        .containsExactlyInAnyOrder(
            "DEAD_LETTERS " + parked.resource() + " 1",
            "GROUP_IDLE " + absent.resource() + " NO_CONSUMER",
            "GROUP_IDLE " + full.resource() + " WINDOW_FULL",
            "GROUP_IDLE " + parked.resource() + " ATTEMPTS_EXHAUSTED",
            "PIN_EXPIRING " + absent.resource(),
            "PIN_EXPIRING " + full.resource(),
            "PIN_EXPIRING " + parked.resource(),
            "PIN_EXPIRING " + keyed.resource());
    assertThat(Stream.of(absent, full, parked).map(group -> group.idle().path("why").asText()))
        .containsExactly("NO_CONSUMER", "WINDOW_FULL", "ATTEMPTS_EXHAUSTED");
    assertThat(get(domain.admin(), "/overview").at("/totals/groupLag").asLong())
        .isEqualTo(
            sum(domain.admin().get(topic.path() + "/groups").json().path("groups"), "/lag/events"));

    JsonNode totals = get(domain.admin(), "/overview").path("totals");
    assertThat(totals.path("groupDeadLetters").asInt()).isEqualTo(1);
    assertThat(totals.path("deadLetterMessages").asInt()).isZero();

    topic.purge(Map.of("through", 2, "force", true)).expect(200);
    assertThat(attention(domain.admin()))
        .contains("GROUP_IDLE " + absent.resource() + " HISTORY_LOST");
    RestClient withoutTopic = domain.principal(domain.grant("group:manage", "topics/*")).client();
    assertThat(attention(withoutTopic)).isEmpty();
    RestClient ofOne =
        domain
            .principal(
                domain.grant("group:manage", absent.resource()),
                domain.grant("topic:read", topic.resource()))
            .client();
    assertThat(attention(ofOne))
        .containsExactly("GROUP_IDLE " + absent.resource() + " HISTORY_LOST");
  }

  @Test
  @Tag("slow")
  void failingSendersAndUndecidedSagasNeedAttention() {
    RestQueue full = queue("full", Map.of("maxStoredMessages", 1), 1);
    RestQueue source = queue("source", Map.of(), 1);
    RestClient admin = domain.admin();
    admin
        .put(
            source.path() + "/forward",
            Map.of("domain", domain.domain(), "queue", "full", "prefix", "x"))
        .expect(201);
    String soon = TestServer.now().plusSeconds(2).truncatedTo(ChronoUnit.SECONDS).toString();
    Map<String, Object> item = Map.of("queue", full.name(), "payload", 1);
    admin.put(path("/schedules/once"), Map.of("at", soon, "send", item)).expect(201);
    RestClient creating = admin.with("If-None-Match", "*");
    creating
        .put(
            path("/sagas/refused"), Map.of("data", 1, "deadline", Map.of("at", soon, "send", item)))
        .expect(201);
    creating
        .put(
            path("/sagas/late"),
            Map.of(
                "data",
                1,
                "deadline",
                Map.of(
                    "at",
                    soon,
                    "send",
                    Map.of("queue", queue("roomy", Map.of(), 1).name(), "payload", 1))))
        .expect(201);

    await()
        .atMost(Duration.ofSeconds(30))
        .untilAsserted(
            () ->
                assertThat(attention(admin))
                    .containsExactly(
                        "FAILING queues/source RESOURCE_EXHAUSTED",
                        "FAILING sagas/refused RESOURCE_EXHAUSTED",
                        "FAILING schedules/once RESOURCE_EXHAUSTED",
                        "TIMED_OUT sagas/* 1",
                        "NEARLY_FULL queues/full 100"));
    JsonNode entries = get(admin, "/overview").path("attention");
    assertThat(entries.findValuesAsText("sender")).containsExactly("forward", "saga", "schedule");
    assertThat(entries.findValuesAsText("target")).hasSize(3).containsOnly("queues/full");
    assertThat(entries.findValuesAsText("quota")).containsExactly("maxStoredMessages");
    JsonNode forward = get(admin, "/forwards").at("/forwards/0");
    assertThat(forward.path("source").asText()).isEqualTo("source");
    assertThat(forward.path("waitingMessages").asInt()).isEqualTo(1);
    assertThat(forward.at("/failing/since"))
        .isEqualTo(admin.get(source.path() + "/forward").json().at("/failing/since"));
    assertThat(get(admin, "/queues").findValuesAsText("forward")).containsExactly("FAILING");
    assertThat(
            get(
                    domain.principal(domain.grant("transfer:operate", "queues/other")).client(),
                    "/forwards")
                .path("total")
                .asInt())
        .isZero();
    RestClient reader = domain.principal(domain.grant("queue:inspect", "queues/source")).client();
    assertThat(attention(reader)).containsExactly("FAILING queues/source RESOURCE_EXHAUSTED");
    assertThat(get(reader, "/overview").findValuesAsText("target")).isEmpty();
    assertThat(get(reader, "/queues/source").at("/failingSenders/0/kind").asText())
        .isEqualTo("forward");
    admin.delete(path("/schedules/once")).expect(204);
    admin.with("If-Match", "\"1\"").post(path("/sagas/refused/complete"), Map.of()).expect(200);
  }

  @Test
  @Tag("slow")
  void targetInAnotherDomainIsNamedWithItsDomain() {
    TestDomain other = TestDomain.newDomain();
    RestQueue full = RestQueue.in(other, Map.of("maxStoredMessages", 1));
    full.enqueue("filler").expect(201);
    String forward = queue("source", Map.of(), 1).path() + "/forward";
    domain.admin().put(forward, Map.of("domain", other.domain(), "queue", full.name())).expect(201);

    await()
        .atMost(Duration.ofSeconds(30))
        .untilAsserted(
            () ->
                assertThat(get(domain.admin(), "/overview").findValuesAsText("target"))
                    .containsExactly(full.path()));
  }

  @Test
  @Tag("slow")
  void keysThatWaitBehindDeadLettersNeedAttention() {
    RestQueue queue =
        RestQueue.in(
            domain, Map.of("maxAttempts", 1, "ordering", "STRICT_PER_KEY", "parkedHead", "BLOCK"));
    Stream.of("a1", "b1").forEach(id -> queue.enqueueOrdered(id, id.substring(0, 1)).expect(201));
    queue.parkAll();
    queue.enqueueOrdered("c1", "c").expect(201);
    assertThat(attention(domain.admin())).noneMatch(entry -> entry.startsWith("KEYS_BLOCKED"));

    Stream.of("a2", "a3").forEach(id -> queue.enqueueOrdered(id, "a").expect(201));
    assertThat(attention(domain.admin())).contains("KEYS_BLOCKED " + queue.resource() + " 1");

    queue.act("cancel", "a1").expect(200);
    assertThat(attention(domain.admin())).noneMatch(entry -> entry.startsWith("KEYS_BLOCKED"));
  }

  @Test
  @Tag("slow")
  void releaseKeepsTheAgeOfAQueue() {
    RestQueue queue = queue("old", Map.of(), 1);
    Rounds.runAfter(Duration.ofMinutes(6));

    queue.result("release", queue.take());
    Rounds.next();

    assertThat(queue.counter("oldestSeconds")).isGreaterThanOrEqualTo(360);
  }

  @Test
  void inconsistentQueueNeedsAttentionUntilItIsRepaired() {
    RestQueue queue = queue("wrong", Map.of(), 1);
    Rows.change(
        "UPDATE queue_counter SET stored_messages = 2 WHERE queue_id = (SELECT q.id FROM queue q"
            + " JOIN domain d ON d.id = q.domain_id WHERE d.name = ?)",
        domain.domain());
    domain
        .admin()
        .post("/admin/check", Map.of("domain", domain.domain(), "queuePattern", "*"))
        .expect(200);
    assertThat(attention(domain.admin())).containsExactly("INCONSISTENT queues/wrong");

    domain
        .admin()
        .post("/admin/check/repair", Map.of("domain", domain.domain(), "queue", queue.name()))
        .expect(200);
    assertThat(attention(domain.admin())).isEmpty();
  }

  /** The model is a filter by the grants of each caller, over the single answers. */
  @Test
  @Tag("slow")
  void totalsAndEntriesEqualAModelForRandomGrants() {
    Random random = new Random(38);
    List<RestQueue> queues = new ArrayList<>();
    for (String name : List.of("a", "a.x", "a.y", "ab", "b", "b.x", "c")) {
      RestQueue queue =
          queue(name, Map.of("maxAttempts", 1, "maxLeaseSeconds", 600), 3 + random.nextInt(5));
      for (int i = random.nextInt(3); i > 0; i--) {
        queue.result("nack", queue.take());
      }
      queue.take(Map.of("leaseSeconds", 600));
      queues.add(queue);
    }
    List<String> patterns =
        List.of(
            "*",
            "queues/*",
            "queues/a*",
            "queues/a.*",
            "queues/a",
            "queues/b.x",
            "topics/*",
            "queues/z*");
    for (int round = 0; round < 10; round++) {
      List<String> granted = random.ints(2, 0, patterns.size()).mapToObj(patterns::get).toList();
      RestClient caller =
          domain
              .principal(
                  domain.grant("queue:inspect", granted.get(0)),
                  domain.grant("queue:manage", granted.get(1)))
              .client();
      List<JsonNode> visible =
          queues.stream()
              .filter(
                  queue -> granted.stream().anyMatch(pattern -> matches(pattern, queue.resource())))
              .map(queue -> queue.as(caller).get().expect(200).json())
              .toList();

      JsonNode totals = get(caller, "/overview").path("totals");
      for (String field : List.of("storedMessages", "inFlightMessages", "deadLetterMessages")) {
        assertThat(totals.path(field).asLong())
            .as("%s of %s", field, granted)
            .isEqualTo(sum(visible, "/" + field));
      }
      assertThat(attention(caller))
          .containsExactlyElementsOf(
              visible.stream()
                  .filter(queue -> queue.path("deadLetterMessages").asInt() > 0)
                  .map(
                      queue ->
                          "DEAD_LETTERS queues/"
                              + queue.path("queue").asText()
                              + " "
                              + queue.path("deadLetterMessages"))
                  .toList());
    }
  }

  @Test
  void domainWithoutAGrantLooksUnknown() {
    RestClient stranger = TestDomain.newDomain().sender().client();

    assertThat(Refusals.withoutRequestId(stranger.get(path("/overview")).expect(404)))
        .isEqualTo(Refusals.withoutRequestId(stranger.get("/domains/no.such.domain/overview")));
  }

  private static boolean matches(String pattern, String resource) {
    return pattern.endsWith("*")
        ? resource.startsWith(pattern.replace("*", ""))
        : resource.equals(pattern);
  }

  private static long sum(Iterable<JsonNode> items, String pointer) {
    long sum = 0;
    for (JsonNode item : items) {
      sum += item.at(pointer).asLong();
    }
    return sum;
  }

  private RestQueue queue(String name, Map<String, ?> policy, int messages) {
    RestQueue queue = RestQueue.named(domain, name);
    queue.put(policy).expect(201);
    queue.enqueueAll(IntStream.range(0, messages).mapToObj(i -> "m" + i).toList());
    return queue;
  }

  private String path(String below) {
    return "/domains/" + domain.domain() + below;
  }

  private JsonNode get(RestClient caller, String below) {
    return caller.get(path(below)).expect(200).json();
  }

  /**
   * Returns reason, resource, count and code of each entry. Nodes belong to all tests, and are left
   * out.
   */
  private List<String> attention(RestClient caller) {
    return get(caller, "/overview")
        .path("attention")
        .valueStream()
        .map(
            entry ->
                Stream.of("reason", "resource", "count", "code")
                    .filter(entry::has)
                    .map(field -> entry.path(field).asText())
                    .collect(Collectors.joining(" ")))
        .filter(entry -> !entry.startsWith("NODE"))
        .toList();
  }
}

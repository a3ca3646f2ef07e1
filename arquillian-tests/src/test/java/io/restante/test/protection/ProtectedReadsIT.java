package io.restante.test.protection;

import static io.restante.test.protection.Vault.MARKER;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.access.ApiDocument;
import io.restante.test.fixture.RestLeases;
import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.group.RestGroup;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.TestServer;
import io.restante.test.queue.RestQueue;
import io.restante.test.request.Refusals;
import io.restante.test.topic.RestTopic;
import io.restante.test.webhook.EventStream;
import java.net.URI;
import java.net.http.HttpRequest;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A protected part reaches only callers with {@code protected:read}. */
class ProtectedReadsIT {
  private static final Set<String> CONTENT_FIELDS =
      Set.of("payload", "value", "headers", "data", "detail");

  /** The data of sagas are not protected. The others have such a field, but no content. */
  private static final Set<String> WITHOUT_PROTECTED_CONTENT =
      Set.of(
          "MoveFailure",
          "MoveStop",
          "OverviewFinding",
          "Problem",
          "RefusedMember",
          "SagaDetails",
          "Saga",
          "SendRefusal",
          "AuditRecord",
          "HealthCheck",
          "SettleResult",
          "EventFilter",
          "ProtectedParts");

  /** Each route that returns content, with a call that leaves all messages available. */
  private static final Map<String, BiFunction<Vault, RestClient, String>> READS =
      Map.of(
          "receiveMessages",
              (vault, caller) -> released(vault.queue.as(caller), vault.queue.as(caller).receive()),
          "receiveFromQueues", ProtectedReadsIT::receiveLane,
          "getMessagePayload",
              (vault, caller) -> vault.queue.as(caller).payload("m1").expect(200).text(),
          "receiveEvents",
              (vault, caller) ->
                  released(vault.group.as(caller), vault.group.as(caller).receive(Map.of())),
          "readEvents", (vault, caller) -> vault.topic.as(caller).read("").expect(200).text(),
          "getEvent", (vault, caller) -> vault.topic.as(caller).read(2).expect(200).text(),
          "readLatestEvents",
              (vault, caller) ->
                  vault.topic.as(caller).latest("").expect(200).text()
                      + vault.topic.as(caller).latest("withRetained=true").expect(200).text(),
          "getRecord",
              (vault, caller) -> vault.collection.as(caller).read("r1").expect(200).text());

  /**
   * The routes that the other tests of this class call, and those that return a message without its
   * detail.
   */
  private static final Set<String> OTHERS =
      Set.of(
          "streamEvents",
          "getScheduleItem",
          "listDeadLetters",
          "listDeadEvents",
          "listMessages",
          "getMessage",
          "listRecords",
          "redriveMessage",
          "cancelMessage",
          "parkMessage",
          "runCommand");

  private static Vault shared;

  @BeforeAll
  static void store() {
    shared = new Vault();
  }

  static Set<String> reads() {
    return READS.keySet();
  }

  @ParameterizedTest
  @MethodSource("reads")
  void onlyATrustedCallerGetsTheParts(String operation) {
    String redacted = READS.get(operation).apply(shared, shared.admin);
    String complete = READS.get(operation).apply(shared, shared.trusted.client());

    assertThat(redacted)
        .doesNotContain(MARKER)
        .contains(Vault.REDACTED, "\"redacted\":{\"fields\":[\"/card\"");
    assertThat(complete).contains(MARKER).doesNotContain("redacted");
  }

  /** If this fails for a new route, let it call ProtectedContent, and add it to {@link #READS}. */
  @Test
  void eachRouteThatReturnsContentIsTested() {
    JsonNode document = ApiDocument.read();
    Set<String> returningContent = new TreeSet<>();
    for (JsonNode operation : document.path("paths").findParents("operationId")) {
      boolean streams = !operation.path("responses").findValues("text/event-stream").isEmpty();
      if (streams
          || hasContent(
              operation.path("responses"), document.at("/components/schemas"), new HashSet<>())) {
        returningContent.add(operation.path("operationId").asText());
      }
    }

    // The stream of a mailbox only announces envelopes.
    returningContent.remove("streamMailNotifications");
    assertThat(returningContent)
        .containsAll(READS.keySet())
        .filteredOn(id -> !READS.containsKey(id))
        .containsExactlyInAnyOrderElementsOf(OTHERS);
  }

  @Test
  void itemOfAScheduleIsShownWholeOrNotAtAll() {
    String schedule = "/domains/" + shared.domain.domain() + "/schedules/late";
    Map<String, ?> item = Map.of("queue", shared.queue.name(), "payload", Map.of("card", MARKER));
    RestClient trusted = shared.trusted.client();
    trusted.put(schedule, Map.of("at", "2099-01-01T00:00:00Z", "send", item)).expect(201);

    assertThat(shared.admin.get(schedule + "/item").expect(403).text()).doesNotContain(MARKER);
    assertThat(trusted.get(schedule + "/item").expect(200).text()).contains(MARKER);
    trusted.delete(schedule).expect(204);
  }

  @Test
  void cloudEventsLoseTheirOriginalSpelling() {
    RestTopic topic = RestTopic.in(shared.domain, Map.of());
    String spaced =
        Base64.getEncoder().encodeToString(("{ \"card\": \"" + MARKER + "\" }").getBytes(UTF_8));
    RestClient structured = shared.admin.with("Content-Type", "application/cloudevents+json");
    String event =
        "{\"specversion\":\"1.0\",\"id\":\"%s\",\"source\":\"/s\",\"type\":\"t\",\"secret\":4711,\"datacontenttype\":\"%s\",\"data_base64\":\"%s\"}";
    structured
        .post(topic.path() + "/events", event.formatted(1, "application/json", spaced))
        .expect(201);
    structured
        .post(topic.path() + "/events", event.formatted(2, "application/pdf", spaced))
        .expect(201);
    topic.put(Vault.PROTECTED).expect(200);

    Reply page =
        topic
            .as(shared.admin.with("Accept", "application/cloudevents-batch+json"))
            .read("")
            .expect(200);

    assertThat(page.text()).doesNotContain(MARKER, spaced, "secret");
    assertThat(page.json().findValuesAsText("redacted")).containsExactly("true", "true");
    assertThat(page.json().get(0).path("data").toString()).isEqualTo("{}");
    Reply refused =
        shared
            .trusted
            .client()
            .with("Content-Type", "application/cloudevents+json")
            .post(topic.path() + "/events", event.formatted(3, "application/pdf", spaced));
    assertThat(refused.expect(400).text("detail")).startsWith("payload must be JSON");
  }

  @Test
  void streamsThatShareAPageGetItByTheirOwnGrants() {
    Vault vault = new Vault();
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(TestServer.baseUri() + vault.topic.path() + "/stream"));
    try (EventStream plain = EventStream.open(request.copy(), TestServer.adminToken());
        EventStream trusted = EventStream.open(request.copy(), vault.trusted.token())) {
      plain.awaitId(2);
      trusted.awaitId(2);

      vault.publish(vault.trusted.client(), "e3").expect(201);

      assertThat(plain.awaitId(3).lines())
          .noneMatch(line -> line.contains(MARKER))
          .filteredOn(line -> line.contains(Vault.REDACTED))
          .hasSize(2);
      assertThat(trusted.awaitId(3).lines()).filteredOn(line -> line.contains(MARKER)).hasSize(2);
    }
  }

  @Test
  void detailsOfDeadLettersNeedTheGrantBecauseTheyMayQuoteTheParts() {
    Vault vault = new Vault();
    Map<String, ?> nack = Map.of("final", true, "detail", "Bad card " + MARKER);
    vault.queue.result("nack", vault.queue.take(), nack);
    vault.group.result("nack", vault.group.take(), nack);

    for (String path :
        List.of(
            vault.queue.path() + "/dead-letters",
            vault.queue.path() + "/messages",
            vault.queue.path() + "/messages/m1",
            vault.group.path() + "/dead-letters")) {
      assertThat(vault.admin.get(path).expect(200).text()).as(path).doesNotContain(MARKER);
      assertThat(vault.trusted.client().get(path).expect(200).text()).as(path).contains(MARKER);
    }
    assertThat(vault.collection.list("").expect(200).text()).doesNotContain(MARKER);
    assertThat(vault.queue.act("cancel", "m1").expect(200).text()).doesNotContain(MARKER);
  }

  @Test
  void listedContentOfDeadLettersHasThePartsOnlyForATrustedCaller() {
    Vault vault = new Vault();
    vault.queue.result("nack", vault.queue.take(), Map.of("final", true));
    vault.group.result("nack", vault.group.take(), Map.of("final", true));

    for (String source : List.of(vault.queue.path(), vault.group.path())) {
      String path = source + "/dead-letters?includeContent=true";
      assertThat(vault.admin.get(path).expect(200).text())
          .doesNotContain(MARKER)
          .contains(Vault.REDACTED, "\"redacted\":{");
      assertThat(vault.trusted.client().get(path).expect(200).text()).contains(MARKER);
    }
    assertThat(vault.domain.audit("message.read").findValuesAsText("detail"))
        .containsExactlyInAnyOrder("message m1, redacted", "message m1");
  }

  @Test
  void receiveOfCompleteContentIsRefusedAndLeasesNothing() {
    Refusals.require(shared.queue.receive(Map.of("complete", true)), 403, "FORBIDDEN");
    TestPrincipal consumer =
        shared.domain.principal(shared.domain.grant("group:consume", shared.group.resource()));
    Refusals.require(shared.group.as(consumer).receive(Map.of("complete", true)), 403, "FORBIDDEN");

    assertThat(shared.queue.state("m1")).isEqualTo("READY");
    RestGroup group = shared.group.as(shared.trusted);
    assertThat(released(group, group.receive(Map.of("complete", true)))).contains(MARKER);
  }

  @Test
  void repeatedReceiveFollowsThePresentGrants() {
    TestPrincipal consumer = shared.domain.principalWith("queue:consume", "protected:read");
    RestQueue queue = shared.queue.as(consumer);
    assertThat(queue.receive(Map.of("requestId", "r1")).expect(200).text()).contains(MARKER);

    shared.domain.replaceGrants(consumer, shared.domain.grant("queue:consume", "*"));

    assertThat(released(queue, queue.receive(Map.of("requestId", "r1"))))
        .doesNotContain(MARKER)
        .contains(Vault.REDACTED);
  }

  private static String receiveLane(Vault vault, RestClient caller) {
    Map<String, ?> lane =
        Map.of("queue", vault.queue.name(), "requestId", TestDomain.unique("lane"));
    Reply reply =
        caller.post(vault.path("/receive"), Map.of("requestId", "all", "lanes", List.of(lane)));
    return released(vault.queue.as(caller), reply);
  }

  private static String released(RestLeases<?, ?> source, Reply received) {
    source
        .settle("release", received.expect(200).json().findValuesAsText("token"), Map.of())
        .expect(200);
    return received.text();
  }

  private static boolean hasContent(JsonNode part, JsonNode schemas, Set<String> seen) {
    for (String reference : part.findValuesAsText("$ref")) {
      String name = reference.substring(reference.lastIndexOf('/') + 1);
      JsonNode schema = schemas.path(name);
      if (!WITHOUT_PROTECTED_CONTENT.contains(name)
          && seen.add(name)
          && (CONTENT_FIELDS.stream().anyMatch(schema.path("properties")::has)
              || hasContent(schema, schemas, seen))) {
        return true;
      }
    }
    return false;
  }
}

package io.restante.test.group;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.restante.test.contract.OwnResources;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.TestServer;
import io.restante.test.harness.Together;
import io.restante.test.request.Refusals;
import io.restante.test.topic.RestTopic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The REST routes that create, change, list and delete groups. */
@ExtendWith(OwnResources.class)
record GroupSettingsIT(TestDomain domain, RestTopic topic) {

  private static final int LONGEST_NAME = 60;

  @AfterEach
  void resetClock() {
    TestServer.resetClock();
  }

  private RestGroup absent() {
    return RestGroup.named(topic, TestDomain.unique("group"));
  }

  private RestGroup startingAt(Object start) {
    return RestGroup.of(topic, Map.of("start", start));
  }

  @Test
  void newGroupBeginsAtTheFirstEventAndHasTheDefaultSettings() {
    topic.publishAll(List.of("e1", "e2"));
    RestGroup group = absent();

    JsonNode made = withoutLag(group.put(Map.of()).expect(201));

    assertThat(withoutLag(group.get().expect(200))).isEqualTo(made);
    assertThat(made.path("createdAt").asText()).endsWith("Z");
    assertThat(made.properties())
        .filteredOn(field -> !field.getKey().matches("createdAt|etag"))
        .extracting(Object::toString)
        .containsExactlyInAnyOrder(
            "domain=\"" + domain.domain() + "\"",
            "topic=\"" + topic.name() + "\"",
            "group=\"" + group.name() + "\"",
            "filter={}",
            "ordering=\"COMPETING\"",
            "parkedHead=\"CONTINUE\"",
            "maxWindow=10000",
            "neededBytes=15",
            "maxDeadLetters=1000",
            "maxAttempts=5",
            "maxLeaseSeconds=300",
            "retryBaseMillis=1000",
            "retryMaxMillis=300000",
            "retryFactor=2.0",
            "retryJitter=\"NONE\"",
            "deadLetterQueue=\"\"",
            "paused=false",
            "inconsistent=false",
            "generation=1",
            "checkpoint=0",
            "issued=0",
            "unfinished=0",
            "deadLetters=0");
  }

  private static JsonNode withoutLag(Reply reply) {
    return ((ObjectNode) reply.json()).without("lag");
  }

  @Test
  void lagHasTheNumberSizeAndAgeOfTheEventsAboveTheCheckpoint() {
    RestGroup group = RestGroup.of(topic, Map.of());
    requireLag(group, 0, 0, 0);
    topic.publishBytes("e1", 100).expect(201);
    TestServer.advanceClock(Duration.ofHours(1));
    topic.publishBytes("e2", 30).expect(201);
    topic.publishBytes("e3", 7).expect(201);
    TestServer.advanceClock(Duration.ofHours(1));

    requireLag(group, 3, 137, 7_200);
    group.consume(1);
    requireLag(group, 2, 37, 3_600);
    group.consume(2);
    requireLag(group, 0, 0, 0);
  }

  private static void requireLag(RestGroup group, int events, int bytes, int seconds) {
    JsonNode lag = group.get().expect(200).json().path("lag");
    assertThat(lag.path("events").asInt(-1)).isEqualTo(events);
    assertThat(lag.path("bytes").asInt(-1)).isEqualTo(bytes);
    assertThat(lag.path("seconds").asInt(-1)).isBetween(seconds, seconds == 0 ? 0 : seconds + 600);
  }

  @Test
  void groupThatTheCallerMayNotSeeIsNoPlaceToBeginOrToMoveTo() {
    RestGroup secret = startingAt("END");
    RestGroup visible = startingAt("END");
    RestGroup own = absent();
    RestClient caller =
        domain
            .principal(
                domain.grant("topic:read", topic.resource()),
                domain.grant("group:manage", visible.resource()),
                domain.grant("group:manage", own.resource()))
            .client();

    Reply hidden = own.as(caller).put(Map.of("start", Map.of("group", secret.name())));
    Reply unknown = own.as(caller).put(Map.of("start", Map.of("group", "unknown")));

    Refusals.require(hidden, 404, "NOT_FOUND");
    assertThat(Refusals.withoutRequestId(hidden)).isEqualTo(Refusals.withoutRequestId(unknown));
    own.as(caller).put(Map.of("start", Map.of("group", visible.name()))).expect(201);
    Refusals.require(own.as(caller).seek(Map.of("group", secret.name())), 404, "NOT_FOUND");
    own.as(caller).seek(Map.of("group", visible.name())).expect(200);
  }

  @Test
  void wrongGenerationRefusesTheChangeOfAnySetting() {
    RestGroup group = RestGroup.of(topic, Map.of("maxAttempts", 3));

    for (String setting : List.of("maxAttempts", "maxWindow", "retryBaseMillis")) {
      Refusals.require(
          group.put(Map.of(setting, 100, "expectedGeneration", 2)), 409, "REVISION_CONFLICT");
    }

    assertThat(group.counter("maxAttempts")).isEqualTo(3);
    group.put(Map.of("maxAttempts", 3, "expectedGeneration", 2)).expect(200);
    group.put(Map.of("maxAttempts", 7, "expectedGeneration", 1)).expect(200);
    assertThat(group.counter("maxAttempts")).isEqualTo(7);
  }

  @Test
  void newGroupBeginsAtEachKindOfPlace() {
    topic.publishAll(List.of("e1", "e2"));
    TestServer.advanceClock(Duration.ofMinutes(1));
    String time = TestServer.now().toString();
    TestServer.advanceClock(Duration.ofMinutes(1));
    topic.publishAll(List.of("e3", "e4"));
    topic.purge(1).expect(200);
    RestGroup earlier = startingAt(Map.of("after", 1));
    assertThat(earlier.consume(10)).containsExactly("e2", "e3", "e4");
    topic.publish("e5").expect(201);

    assertThat(startingAt("BEGINNING").consume(10)).containsExactly("e2", "e3", "e4", "e5");
    assertThat(startingAt(Map.of("time", time)).consume(10)).containsExactly("e3", "e4", "e5");
    assertThat(startingAt(Map.of("group", earlier.name())).consume(10)).containsExactly("e5");
    RestGroup atTheEnd = startingAt("END");
    assertThat(atTheEnd.lease(10)).isEmpty();
    topic.publish("e6").expect(201);
    assertThat(atTheEnd.consume(10)).containsExactly("e6");
  }

  @Test
  void groupBeginsOnlyWhereTheTopicHasAllLaterEvents() {
    topic.publishAll(List.of("e1", "e2", "e3"));
    topic.purge(2).expect(200);
    RestGroup group = absent();

    Refusals.require(group.put(Map.of("start", Map.of("after", 1))), 410, "HISTORY_UNAVAILABLE");
    Refusals.require(group.put(Map.of("start", Map.of("after", 4))), 400, "VALIDATION_FAILED");
    Refusals.require(group.put(Map.of("start", "MIDDLE")), 400, "VALIDATION_FAILED");

    group.get().expect(404);
  }

  @Test
  void changeKeepsThePlaceAndTheFieldsThatAreNotInTheRequest() {
    topic.publishAll(List.of("e1", "e2"));
    RestGroup group = RestGroup.of(topic, Map.of("maxAttempts", 3, "parkedHead", "PAUSE"));
    group.consume(1);

    JsonNode changed = group.put(Map.of("maxWindow", 7, "start", "END")).expect(200).json();

    assertThat(changed.path("maxWindow").asInt()).isEqualTo(7);
    assertThat(changed.path("maxAttempts").asInt()).isEqualTo(3);
    assertThat(changed.path("parkedHead").asText()).isEqualTo("PAUSE");
    assertThat(changed.path("checkpoint").asInt()).isEqualTo(1);
    assertThat(group.consume(10)).containsExactly("e2");
  }

  @ParameterizedTest
  @CsvSource({
    "maxWindow, 0, 1, 100000, 100001",
    "maxDeadLetters, 0, 1, 100000, 100001",
    "maxAttempts, 0, 1, 1000, 1001",
    "maxLeaseSeconds, 0, 1, 43200, 43201"
  })
  void settingsHaveALowestAndAHighestValue(
      String field, int tooLow, int lowest, int highest, int tooHigh) {
    RestGroup group = absent();

    Refusals.requireInvalid(group.put(Map.of(field, tooLow)), field);
    Refusals.requireInvalid(group.put(Map.of(field, tooHigh)), field);
    group.get().expect(404);

    group.put(Map.of(field, lowest)).expect(201);
    assertThat(group.counter(field)).isEqualTo(lowest);
    group.put(Map.of(field, highest)).expect(200);
    assertThat(group.counter(field)).isEqualTo(highest);
  }

  @Test
  void unknownFieldsAndValuesAreRefused() {
    RestGroup group = absent();

    assertThat(
            List.of(
                group.put(Map.of("parkedHead", "STOP")),
                group.put(Map.of("retryJitter", "SOME")),
                group.put(Map.of("retryBaseMillis", 5_000, "retryMaxMillis", 4_999)),
                group.put(Map.of("colour", "red"))))
        .allSatisfy(reply -> Refusals.require(reply, 400, "VALIDATION_FAILED"));
    Refusals.requireInvalid(
        RestGroup.named(topic, "g".repeat(LONGEST_NAME + 1)).put(Map.of()), "group");

    group.get().expect(404);
    RestGroup.named(topic, "g".repeat(LONGEST_NAME)).put(Map.of()).expect(201);
    RestTopic unknown = RestTopic.named(domain, "unknown");
    Refusals.require(RestGroup.named(unknown, "group").put(Map.of()), 404, "NOT_FOUND");
  }

  @Test
  void onlyOneOfManyConcurrentRequestsCreatesTheGroup() {
    RestGroup group = absent();

    List<Integer> statuses = Together.call(8, i -> group.put(Map.of("maxWindow", 1 + i)).status());

    assertThat(statuses).containsOnly(200, 201).containsOnlyOnce(201);
    assertThat(topic.counter("groups")).isEqualTo(1);
  }

  @Test
  void topicHasAtMostMaxGroups() {
    topic.put(Map.of("maxGroups", 2)).expect(200);
    RestGroup first = RestGroup.of(topic, Map.of());
    RestGroup.of(topic, Map.of());
    RestGroup third = absent();

    Refusals.require(third.put(Map.of()), 429, "RESOURCE_EXHAUSTED");
    first.put(Map.of("maxWindow", 7)).expect(200);
    first.delete().expect(204);

    third.put(Map.of()).expect(201);
    assertThat(topic.counter("groups")).isEqualTo(2);
    Refusals.requireInvalid(topic.put(Map.of("maxGroups", 0)), "maxGroups");
    Refusals.requireInvalid(topic.put(Map.of("maxGroups", 100_001)), "maxGroups");
  }

  @Test
  void topicWithGroupsIsDeletedOnlyWithForce() {
    RestGroup group = RestGroup.of(topic, Map.of());

    Refusals.require(topic.delete(false), 409, "CONFLICT");
    topic.delete(true).expect(204);

    Refusals.require(group.get(), 404, "NOT_FOUND");
    topic.put(Map.of()).expect(201);
    Refusals.require(group.receive(Map.of()), 404, "NOT_FOUND");
  }

  @Test
  void groupThatIsCreatedAgainBeginsAtTheFirstEvent() {
    topic.publishAll(List.of("e1", "e2"));
    RestGroup group = RestGroup.of(topic, Map.of("maxWindow", 7));
    group.consume(2);

    group.delete().expect(204);

    Refusals.require(group.get(), 404, "NOT_FOUND");
    Refusals.require(group.delete(), 404, "NOT_FOUND");
    assertThat(group.put(Map.of()).expect(201).json().path("maxWindow").asInt()).isEqualTo(10_000);
    assertThat(group.consume(10)).containsExactly("e1", "e2");
  }

  @Test
  void listHasTheGroupsThatTheCallerManages() {
    topic.publish("e1").expect(201);
    for (String name : List.of("billing.eu", "billing.us", "mail", "stock")) {
      RestGroup.named(topic, name).put(Map.of()).expect(201);
    }
    RestGroup.named(topic, "mail").pause().expect(200);
    RestGroup.of(RestTopic.in(domain, Map.of()), Map.of());
    String groups = "topics/" + topic.name() + "/groups/";
    RestTopic managed =
        topic.as(
            domain.principal(
                domain.grant("topic:read", "topics/*"),
                domain.grant("group:manage", groups + "billing.*")));

    assertThat(list(topic, "")).containsExactly("billing.eu", "billing.us", "mail", "stock");
    assertThat(list(topic, "&prefix=billing.")).containsExactly("billing.eu", "billing.us");
    assertThat(list(topic, "&state=PAUSED")).containsExactly("mail");
    assertThat(list(managed, "")).containsExactly("billing.eu", "billing.us");
    JsonNode page = topic.caller().get(topic.path() + "/groups?limit=1").expect(200).json();
    assertThat(page.path("total").asInt()).isEqualTo(4);
    JsonNode single = RestGroup.named(topic, "billing.eu").get().expect(200).json();
    for (String field : List.of("checkpoint", "paused", "maxWindow", "filter", "createdAt")) {
      assertThat(page.path("groups").path(0).path(field)).as(field).isEqualTo(single.path(field));
    }
    assertThat(page.path("groups").path(0).path("lag").path("events").asInt()).isEqualTo(1);
  }

  /** Returns the names of all groups in the list, in pages of two. */
  private static List<String> list(RestTopic topic, String filter) {
    List<String> names = new ArrayList<>();
    String query = topic.path() + "/groups?limit=2" + filter;
    JsonNode page = topic.caller().get(query).expect(200).json();
    names.addAll(page.path("groups").findValuesAsText("group"));
    while (page.path("hasMore").asBoolean()) {
      String cursor = "&cursor=" + page.path("nextCursor").asText();
      page = topic.caller().get(query + cursor).expect(200).json();
      names.addAll(page.path("groups").findValuesAsText("group"));
    }
    return names;
  }

  @Test
  void eachGrantAllowsOnlyItsOwnRequests() {
    topic.publish("e1").expect(201);
    RestGroup group = RestGroup.of(topic, Map.of());
    TestDomain.Grant manage = domain.grant("group:manage", group.resource());
    TestDomain.Grant read = domain.grant("topic:read", "topics/*");
    TestDomain.Grant publish = domain.grant("topic:publish", "topics/*");
    RestGroup managed = group.as(domain.principal(manage, read));
    RestGroup consumed = group.as(domain.principal(domain.grant("group:consume", "topics/*")));
    RestGroup hidden = group.as(domain.principal(domain.grant("admin", "topics/other")));

    managed.put(Map.of("maxWindow", 7)).expect(200);
    managed.pause().expect(200);
    managed.resume().expect(200);
    managed.seek("BEGINNING").expect(200);
    managed.resume().expect(200);
    assertThat(consumed.consume(1)).containsExactly("e1");

    assertThat(
            List.of(
                group.as(domain.principal(manage, publish)).get(),
                group.as(domain.principal(read)).get(),
                managed.receive(Map.of()),
                managed.settle("ack", List.of("token"), Map.of()),
                managed.deadLetters(""),
                consumed.get(),
                consumed.put(Map.of()),
                consumed.pause(),
                consumed.delete()))
        .allSatisfy(reply -> Refusals.require(reply, 403, "FORBIDDEN"));
    assertThat(List.of(hidden.get(), hidden.put(Map.of()), hidden.receive(Map.of())))
        .allSatisfy(reply -> Refusals.require(reply, 404, "NOT_FOUND"));
    managed.delete().expect(204);
  }

  @Test
  void everyChangeIsAudited() {
    RestGroup group = RestGroup.of(topic, Map.of());
    group.put(Map.of("maxWindow", 7)).expect(200);
    group.pause().expect(200);
    group.resume().expect(200);
    group.seek("END").expect(200);
    group.delete().expect(204);

    JsonNode audit =
        domain
            .admin()
            .get("/admin/audit?domain=" + domain.domain() + "&limit=100")
            .expect(200)
            .json();

    assertThat(audit.path("records"))
        .filteredOn(record -> record.path("resource").asText().equals(group.resource()))
        .extracting(record -> record.path("action").asText())
        .containsExactlyInAnyOrder(
            "group.create",
            "group.change",
            "group.pause",
            "group.resume",
            "group.seek",
            "group.delete");
  }
}

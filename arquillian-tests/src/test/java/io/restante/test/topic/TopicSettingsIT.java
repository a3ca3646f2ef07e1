package io.restante.test.topic;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.restante.test.contract.OwnResources;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Together;
import io.restante.test.request.Refusals;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The REST routes that create, change, pause and delete topics. */
@ExtendWith(OwnResources.class)
record TopicSettingsIT(TestDomain domain) {

  private static final int LONGEST_NAME = 60;

  private RestTopic absent() {
    return RestTopic.named(domain, TestDomain.unique("topic"));
  }

  @Test
  void newTopicIsEmptyAndHasTheDefaultSettings() {
    RestTopic topic = absent();

    JsonNode made = topic.put(Map.of()).expect(201).json();

    assertThat(made.path("createdAt").asText()).endsWith("Z");
    assertThat(made.properties())
        .filteredOn(field -> !field.getKey().matches("createdAt|etag"))
        .extracting(Object::toString)
        .containsExactlyInAnyOrder(
            "domain=\"" + domain.domain() + "\"",
            "topic=\"" + topic.name() + "\"",
            "maxEvents=100000",
            "maxBytes=1073741824",
            "payloadLimitBytes=262144",
            "whenFull=\"REFUSE\"",
            "retainSeconds=0",
            "pinSeconds=0",
            "maxGroups=1000",
            "latestPerKey=false",
            "filterHeaders=[]",
            "latestEvents=0",
            "latestBytes=0",
            "paused=false",
            "inconsistent=false",
            "generation=1",
            "firstPosition=1",
            "lastPosition=0",
            "storedEvents=0",
            "storedBytes=0",
            "fullPercent=0",
            "groups=0");
    assertThat(withoutLastGroup(topic)).isEqualTo(made);
  }

  @Test
  void changeKeepsFieldsThatAreNotInTheRequest() {
    RestTopic topic = RestTopic.in(domain, Map.of("maxEvents", 3, "whenFull", "DROP_OLDEST"));

    JsonNode changed = topic.put(Map.of("maxEvents", 4, "retainSeconds", 60)).expect(200).json();

    assertThat(changed.path("maxEvents").asInt()).isEqualTo(4);
    assertThat(changed.path("retainSeconds").asInt()).isEqualTo(60);
    assertThat(changed.path("whenFull").asText()).isEqualTo("DROP_OLDEST");
    assertThat(withoutLastGroup(topic)).isEqualTo(changed);
  }

  @ParameterizedTest
  @CsvSource({
    "maxEvents, 0",
    "maxEvents, -1",
    "maxBytes, 0",
    "pinSeconds, 59",
    "pinSeconds, 3153600001",
    "payloadLimitBytes, 0",
    "payloadLimitBytes, 15728641",
    "retainSeconds, -1",
    "retainSeconds, 1",
    "retainSeconds, 59",
    "retainSeconds, 3153600001"
  })
  void settingOutsideTheAllowedRangeIsRefused(String field, long bad) {
    RestTopic topic = absent();

    Refusals.requireInvalid(topic.put(Map.of(field, bad)), field);

    topic.get().expect(404);
  }

  @ParameterizedTest
  @CsvSource({
    "maxEvents, 1",
    "maxEvents, 9000000000",
    "payloadLimitBytes, 1",
    "payloadLimitBytes, 1048576",
    "retainSeconds, 60",
    "retainSeconds, 3153600000"
  })
  void lowestAndHighestValuesAreAccepted(String field, long value) {
    RestTopic topic = absent();

    topic.put(Map.of(field, value)).expect(201);

    assertThat(topic.counter(field)).isEqualTo(value);
    topic.put(Map.of("retainSeconds", 0)).expect(200);
  }

  @Test
  void payloadLimitAboveTheBytesOfTheTopicIsRefused() {
    RestTopic topic = absent();

    Refusals.requireInvalid(
        topic.put(Map.of("maxBytes", 100, "payloadLimitBytes", 101)), "payloadLimitBytes");

    topic.put(Map.of("maxBytes", 100, "payloadLimitBytes", 100)).expect(201);
    Refusals.requireInvalid(topic.put(Map.of("payloadLimitBytes", 101)), "payloadLimitBytes");
  }

  @Test
  void unknownFieldsAndValuesAreRefused() {
    RestTopic topic = absent();

    assertThat(
            List.of(
                topic.put(Map.of("whenFull", "DROP_NEWEST")),
                topic.put(Map.of("maxEvents", "many")),
                topic.put(Map.of("colour", "red"))))
        .allSatisfy(reply -> Refusals.require(reply, 400, "VALIDATION_FAILED"));
    topic.get().expect(404);
  }

  @Test
  void nameHasAtMostSixtyCharacters() {
    String longest = "t".repeat(LONGEST_NAME);

    Refusals.requireInvalid(RestTopic.named(domain, longest + "t").put(Map.of()), "topic");

    RestTopic topic = RestTopic.named(domain, longest);
    topic.put(Map.of()).expect(201);
    topic.publish("e1").expect(201);
    assertThat(RestTopic.ids(topic.read(""))).containsExactly("e1");
  }

  @Test
  void onlyOneOfManyConcurrentRequestsCreatesTheTopic() {
    RestTopic topic = absent();

    List<Integer> statuses = Together.call(8, i -> topic.put(Map.of("maxEvents", 1 + i)).status());

    assertThat(statuses).containsOnly(200, 201).containsOnlyOnce(201);
  }

  @Test
  void limitBelowTheStoredEventsRefusesEventsAndRemovesNone() {
    RestTopic topic = RestTopic.in(domain, Map.of());
    topic.publishAll(List.of("e1", "e2", "e3"));

    topic.put(Map.of("maxEvents", 2)).expect(200);
    Refusals.require(topic.publish("e4"), 429, "RESOURCE_EXHAUSTED");
    topic.put(Map.of("maxEvents", 9, "maxBytes", 10, "payloadLimitBytes", 10)).expect(200);
    Refusals.require(topic.publishBytes("e4", 8), 429, "RESOURCE_EXHAUSTED");

    assertThat(RestTopic.ids(topic.read(""))).containsExactly("e1", "e2", "e3");
  }

  @Test
  void pausedTopicRefusesEventsButCanBeReadAndPurged() {
    RestTopic topic = RestTopic.in(domain, Map.of());
    topic.publishAll(List.of("e1", "e2"));

    assertThat(topic.pause().expect(200).json().path("paused").asBoolean()).isTrue();
    topic.pause().expect(200);

    Refusals.require(topic.publish("e3"), 409, "DISPATCH_PAUSED");
    Refusals.require(topic.publish("e1"), 409, "DISPATCH_PAUSED");
    assertThat(RestTopic.ids(topic.read(""))).containsExactly("e1", "e2");
    topic.purge(1).expect(200);

    assertThat(topic.resume().expect(200).json().path("paused").asBoolean(true)).isFalse();
    topic.publish("e1").expect(200);
    assertThat(topic.publish("e3").expect(201).json().path("position").asLong()).isEqualTo(3);
  }

  @Test
  void topicWithEventsIsDeletedOnlyWithForce() {
    RestTopic topic = RestTopic.in(domain, Map.of());
    topic.publish("e1").expect(201);
    RestTopic managed =
        topic.as(domain.principal(domain.grant("topic:manage", "topics/" + topic.name())));

    Refusals.require(managed.delete(false), 409, "CONFLICT");
    Refusals.require(managed.delete(true), 403, "FORBIDDEN");
    topic.delete(true).expect(204);

    topic.get().expect(404);
    Refusals.require(topic.publish("e1"), 404, "NOT_FOUND");
    Refusals.require(topic.read(""), 404, "NOT_FOUND");
  }

  @Test
  void topicWithOnlyRemovedEventsIsDeletedWithoutForce() {
    RestTopic topic = RestTopic.in(domain, Map.of());
    topic.publish("e1").expect(201);
    topic.purge(1).expect(200);

    topic.delete(false).expect(204);

    topic.get().expect(404);
  }

  @Test
  void topicThatIsCreatedAgainKeepsOnlyThePositionOfTheDeletedOne() {
    RestTopic topic = RestTopic.in(domain, Map.of("maxEvents", 7));
    topic.publishAll(List.of("e1", "e2"));
    String cursor = topic.read("limit=1").expect(200).text("nextCursor");
    topic.delete(true).expect(204);

    JsonNode made = topic.put(Map.of()).expect(201).json();

    assertThat(made.path("maxEvents").asInt()).isEqualTo(100_000);
    assertThat(made.path("lastPosition").asLong()).isEqualTo(2);
    assertThat(topic.publish("e2").expect(201).json().path("position").asLong()).isEqualTo(3);
    assertThat(RestTopic.ids(topic.read("after=2"))).containsExactly("e2");
    assertThat(RestTopic.ids(topic.read(""))).containsExactly("e2");
    Refusals.require(topic.read("cursor=" + cursor), 400, "CURSOR_INVALID");
  }

  @Test
  void eachGrantAllowsOnlyItsOwnRequests() {
    RestTopic topic = RestTopic.in(domain, Map.of());
    RestTopic managed = topic.as(domain.principal(domain.grant("topic:manage", "topics/*")));
    RestTopic read = topic.as(domain.principal(domain.grant("topic:read", "topics/*")));
    RestTopic published = topic.as(domain.principal(domain.grant("topic:publish", "topics/*")));
    RestTopic hidden = topic.as(domain.principal(domain.grant("admin", "topics/other")));

    published.publish("e1").expect(201);
    read.get().expect(200);
    assertThat(RestTopic.ids(read.read(""))).containsExactly("e1");
    managed.get().expect(200);
    managed.put(Map.of("maxEvents", 9)).expect(200);

    assertThat(
            List.of(
                managed.publish("e2"),
                managed.read(""),
                managed.read(1),
                read.publish("e2"),
                read.put(Map.of()),
                read.pause(),
                read.delete(false),
                published.get(),
                published.read("")))
        .allSatisfy(reply -> Refusals.require(reply, 403, "FORBIDDEN"));
    assertThat(List.of(hidden.get(), hidden.publish("e2"), hidden.read(""), hidden.purge(1)))
        .allSatisfy(reply -> Refusals.require(reply, 404, "NOT_FOUND"));
  }

  @Test
  void everyChangeIsAudited() {
    RestTopic topic = RestTopic.in(domain, Map.of());
    topic.put(Map.of("maxEvents", 7)).expect(200);
    topic.pause().expect(200);
    topic.resume().expect(200);
    topic.publish("e1").expect(201);
    topic.purge(1).expect(200);
    topic.delete(false).expect(204);

    JsonNode audit =
        domain
            .admin()
            .get("/admin/audit?domain=" + domain.domain() + "&limit=100")
            .expect(200)
            .json();

    assertThat(audit.path("records"))
        .filteredOn(record -> record.path("resource").asText().equals("topics/" + topic.name()))
        .extracting(record -> record.path("action").asText())
        .containsExactlyInAnyOrder(
            "topic.create",
            "topic.change",
            "topic.pause",
            "topic.resume",
            "topic.purge",
            "topic.delete");
  }

  private static JsonNode withoutLastGroup(RestTopic topic) {
    return ((ObjectNode) topic.get().expect(200).json()).without("lastGroup");
  }
}

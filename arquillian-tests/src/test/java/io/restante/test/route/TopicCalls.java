package io.restante.test.route;

import io.restante.test.fixture.TestDomain;
import io.restante.test.group.RestGroup;
import io.restante.test.topic.RestTopic;
import java.util.List;
import java.util.Map;

/** The requests for topics and their groups. */
public final class TopicCalls {
  private static final String REDRIVE = "deadletter:redrive";
  private static final String TOKENS = "{\"items\":[{\"token\":\"none\"}]}";
  private static final String TOPIC = "/restante/v1/domains/{domain}/topics/{topic}";
  private static final String TOPICS = "topic:manage";
  private static final String PUBLISH = "topic:publish";
  private static final String READ = "topic:read";
  private static final String GROUP = TOPIC + "/groups/{group}";
  private static final String GROUPS = "group:manage";
  private static final String CONSUME_GROUP = "group:consume";
  private static final String FIRST = "{\"positions\":[1]}";

  static final List<Sample> SAMPLES =
      List.of(
          new Sample("GET", "/restante/v1/domains/{domain}/topics", TOPICS, null),
          new Sample("PUT", TOPIC, TOPICS, "{\"maxEvents\":3}"),
          new Sample("GET", TOPIC, TOPICS, null),
          new Sample("GET", TOPIC + "/samples", TOPICS, null),
          new Sample("GET", GROUP + "/samples", GROUPS, null),
          new Sample("DELETE", TOPIC, TOPICS, null),
          new Sample("POST", TOPIC + "/pause", TOPICS, null),
          new Sample("POST", TOPIC + "/resume", TOPICS, null),
          new Sample("GET", TOPIC + "/latest", READ, null),
          new Sample("DELETE", TOPIC + "/latest/{key}", TOPICS, null),
          // A purge also needs the grant topic:read.
          new Sample("POST", TOPIC + "/purge", TOPICS, "{\"through\":1}"),
          new Sample(
              "POST",
              TOPIC + "/events",
              PUBLISH,
              "{\"eventId\":\"single\",\"type\":\"t\",\"payload\":{}}"),
          new Sample(
              "POST",
              "/restante/v1/domains/{domain}/events",
              PUBLISH,
              "{\"items\":[{\"topic\":\"{topic}\",\"eventId\":\"batch\",\"type\":\"t\",\"payload\":1}]}"),
          new Sample("GET", TOPIC + "/stream", READ, null),
          new Sample("GET", TOPIC + "/events", READ, null),
          new Sample("GET", TOPIC + "/events/{position}", READ, null),
          // Routes that manage groups also need the grant topic:read.
          new Sample("GET", TOPIC + "/groups", GROUPS, null),
          new Sample("PUT", GROUP, GROUPS, "{\"maxWindow\":3}"),
          new Sample("GET", GROUP, GROUPS, null),
          new Sample("GET", GROUP + "/consumers", GROUPS, null),
          new Sample("DELETE", GROUP, GROUPS, null),
          new Sample("POST", GROUP + "/pause", GROUPS, null),
          new Sample("POST", GROUP + "/resume", GROUPS, null),
          new Sample("POST", GROUP + "/seek", GROUPS, "{\"to\":\"END\",\"expectedGeneration\":1}"),
          new Sample("POST", GROUP + "/replay", GROUPS, "{\"key\":\"k\"}"),
          new Sample("GET", GROUP + "/events/{position}", GROUPS, null),
          new Sample("PUT", GROUP + "/push", GROUPS, QueueCalls.PUSH),
          new Sample("GET", GROUP + "/push", GROUPS, null),
          new Sample("DELETE", GROUP + "/push", GROUPS, null),
          new Sample("POST", GROUP + "/receive", CONSUME_GROUP, "{}"),
          new Sample("POST", GROUP + "/deliveries/ack", CONSUME_GROUP, TOKENS),
          new Sample("POST", GROUP + "/deliveries/nack", CONSUME_GROUP, TOKENS),
          new Sample("POST", GROUP + "/deliveries/renew", CONSUME_GROUP, TOKENS),
          new Sample("POST", GROUP + "/deliveries/release", CONSUME_GROUP, TOKENS),
          new Sample("GET", GROUP + "/dead-letters", "deadletter:read", null),
          new Sample("POST", GROUP + "/dead-letters/redrive", REDRIVE, FIRST),
          new Sample("POST", GROUP + "/dead-letters/discard", REDRIVE, FIRST));

  private TopicCalls() {}

  /**
   * Creates a topic in which the route succeeds. Returns its name as {@code topic}. The topic has
   * an event, unless the route deletes it. If the route is for a group, also returns the name of a
   * {@code group}, in which this event is a dead letter.
   */
  public static Map<String, String> topicFor(Route route, TestDomain fixture) {
    if (route.template().startsWith(TOPIC + "/latest")) {
      return Map.of("topic", RestTopic.withLatest(fixture, "order-17").name());
    }
    RestTopic topic = RestTopic.in(fixture, Map.of());
    if (!route.equals(new Route("DELETE", TOPIC))) {
      topic.publish("first").expect(201);
    }
    if (!route.template().startsWith(GROUP)) {
      return Map.of("topic", topic.name());
    }
    RestGroup group = RestGroup.of(topic, Map.of("maxAttempts", 1));
    group.result("nack", group.take());
    if (route.template().endsWith("/push")) {
      fixture.admin().put(group.path() + "/push", QueueCalls.PUSH).expect(201);
    }
    return Map.of("topic", topic.name(), "group", group.name());
  }
}

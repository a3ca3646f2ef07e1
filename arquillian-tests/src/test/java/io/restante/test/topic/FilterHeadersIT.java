package io.restante.test.topic;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.contract.OwnResources;
import io.restante.test.contract.ResourceRows;
import io.restante.test.fixture.TestDomain;
import io.restante.test.group.RestGroup;
import io.restante.test.harness.Reply;
import io.restante.test.request.Refusals;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Headers that a topic stores unencrypted, and groups that filter by them. */
@ExtendWith(OwnResources.class)
record FilterHeadersIT(TestDomain domain) {

  private static final Map<String, ?> EUROPE = filter(Map.of("region", List.of("eu")));

  private static Map<String, ?> filter(Map<String, ?> headers) {
    return Map.of("headers", headers);
  }

  private static Map<String, ?> storing(String... names) {
    return Map.of("filterHeaders", List.of(names));
  }

  private static void publish(RestTopic topic, String id, Map<String, String> headers) {
    topic.publish(id, Map.of("headers", headers)).expect(201);
  }

  private static Reply create(RestTopic topic, Map<String, ?> filter) {
    return topic.caller().put(topic.path() + "/groups/new", Map.of("filter", filter));
  }

  @Test
  void groupGetsTheEventsThatMatchAPatternOfEachHeader() {
    RestTopic topic = RestTopic.in(domain, storing("region", "shop"));
    RestGroup group =
        RestGroup.of(
            topic,
            Map.of(
                "filter",
                filter(Map.of("region", List.of("eu", "us-*"), "shop", List.of("/köln 1")))));
    publish(topic, "exact", Map.of("region", "eu", "shop", "/köln 1"));
    publish(topic, "longer", Map.of("region", "eu-west", "shop", "/köln 1"));
    publish(topic, "one", Map.of("region", "eu"));
    publish(topic, "none", Map.of());
    publish(topic, "prefix", Map.of("region", "us-east", "shop", "/köln 1"));

    assertThat(group.consume(10)).containsExactly("exact", "prefix");
    assertThat(group.get().json().at("/filter/headers/shop/0").asText()).isEqualTo("/köln 1");
  }

  @Test
  void batchMayMixEventsWithAndWithoutHeaders() {
    RestTopic topic = RestTopic.in(domain, storing("region"));
    RestGroup group = RestGroup.of(topic, Map.of("filter", EUROPE));

    topic
        .publishBatch(
            List.of(
                topic.item("e1", Map.of()),
                topic.item("e2", Map.of("headers", Map.of("region", "eu"))),
                topic.item("e3", Map.of())))
        .expect(200);

    assertThat(group.consume(10)).containsExactly("e2");
  }

  @Test
  void longValueDoesNotEqualItsBeginning() {
    String longest = "x".repeat(128);
    RestTopic topic = RestTopic.in(domain, storing("h"));
    RestGroup group =
        RestGroup.of(topic, Map.of("filter", filter(Map.of("h", List.of(longest, "y*")))));
    publish(topic, "equal", Map.of("h", longest));
    publish(topic, "longer", Map.of("h", longest + "😀😀"));
    publish(topic, "prefix", Map.of("h", "y".repeat(1_024)));

    assertThat(group.consume(10)).containsExactly("equal", "prefix");
    assertThat(topic.read(3).json().at("/headers/h").asText()).hasSize(1_024);
  }

  @Test
  void otherHeadersStayEncryptedAndCannotBeFiltered() {
    RestTopic topic = RestTopic.in(domain, storing("shop"));
    publish(topic, "e1", Map.of("shop", "visible", "region", "secret"));

    assertThat(ResourceRows.of("topic", topic.domain(), topic.name()).all())
        .anyMatch(row -> row.contains("visible"))
        .noneMatch(row -> row.contains("secret"));
    Refusals.require(create(topic, EUROPE), 422, "UNSUPPORTED_CAPABILITY");
  }

  @Test
  void groupCannotBeginBeforeItsHeaderWasAdded() {
    RestTopic topic = RestTopic.in(domain, Map.of());
    publish(topic, "before", Map.of("region", "eu"));
    topic.put(storing("region")).expect(200);
    publish(topic, "after", Map.of("region", "eu"));
    topic.put(storing("region", "shop")).expect(200);

    Refusals.require(create(topic, EUROPE), 409, "CONFLICT");
    RestGroup group = RestGroup.of(topic, Map.of("filter", EUROPE, "start", Map.of("after", 1)));
    Refusals.require(group.seek("BEGINNING"), 409, "CONFLICT");

    assertThat(group.consume(10)).containsExactly("after");
    topic.purge(1).expect(200);
    group.seek("BEGINNING").expect(200);
  }

  @Test
  void filterGetsAHeaderOnlyAfterTheOlderEventsAreFinished(RestGroup group) {
    Map<String, ?> change = Map.of("filter", EUROPE, "expectedGeneration", 1);
    group.publish("before");
    RestGroup.Delivery before = group.take();
    group.pause().expect(200);
    Refusals.require(group.put(change), 422, "UNSUPPORTED_CAPABILITY");
    group.topic().put(storing("region")).expect(200);

    Refusals.require(group.put(change), 409, "CONFLICT");

    assertThat(group.result("ack", before)).isEqualTo("ACKED");
    group.put(change).expect(200);
  }

  @Test
  void headerIsRemovedOnlyWithoutGroupsThatUseItAndBeginsAgainWhenItReturns() {
    RestTopic topic = RestTopic.in(domain, storing("region", "REGION"));
    RestGroup group = RestGroup.of(topic, Map.of("filter", EUROPE));

    topic.put(storing("region")).expect(200);
    assertThat(Refusals.require(topic.put(storing()), 409, "CONFLICT").text("detail"))
        .contains(group.name());
    group.delete().expect(204);
    topic.put(storing()).expect(200);

    publish(topic, "between", Map.of("region", "eu"));
    topic.put(storing("region")).expect(200);
    Refusals.require(create(topic, EUROPE), 409, "CONFLICT");
  }

  @Test
  void namesAndPatternsHaveLimits() {
    RestTopic topic = RestTopic.in(domain, storing("a", "b", "c", "d", "e", "f", "g", "h"));

    Refusals.requireInvalid(
        topic.put(storing("a", "b", "c", "d", "e", "f", "g", "h", "i")), "filterHeaders");
    Refusals.requireInvalid(topic.put(storing("a b")), "filterHeaders");
    for (List<String> patterns :
        List.<List<String>>of(
            List.of(),
            Collections.nCopies(17, "x"),
            List.of("x".repeat(129)),
            Collections.singletonList(null))) {
      Refusals.requireInvalid(create(topic, filter(Map.of("a", patterns))), "filter.headers");
    }
    create(topic, filter(Map.of("a", Collections.nCopies(16, "x")))).expect(201);
  }
}

package io.restante.test.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.RowsRead;
import io.restante.test.topic.RestTopic;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class GroupSelectorIT {
  private final TestDomain domain = TestDomain.newDomain();
  private final RestTopic topic = RestTopic.in(domain, Map.of());

  @ParameterizedTest
  @ValueSource(strings = {"COMPETING", "STRICT_PER_KEY"})
  void groupGetsWhatMatchesItsFilterAndItsSelectorAndFinishesTheRest(String ordering) {
    RestGroup group =
        RestGroup.of(
            topic,
            Map.of(
                "ordering",
                ordering,
                "filter",
                Map.of("types", List.of("order"), "selector", " region = 'eu' ")));
    publish("us", "order", "us");
    publish("other", "invoice", "eu");
    publish("eu", "order", "eu");
    publish("last", "order", "us");

    assertThat(group.consume(10)).containsExactly("eu");

    assertThat(group.consume(10)).isEmpty();
    await().until(() -> group.get().text("checkpoint").equals("4"));
    assertThat(group.get().json().at("/filter/selector").asText()).isEqualTo("region = 'eu'");
  }

  @Test
  void waitingReceivePassesThousandsOfOtherEvents() {
    RestGroup group = RestGroup.of(topic, Map.of("filter", Map.of("selector", "region = 'eu'")));
    for (int batch = 0; batch < 25; batch++) {
      topic.publishAll(Stream.generate(() -> TestDomain.unique("e")).limit(100).toList());
    }
    publish("eu", "order", "eu");

    assertThat(group.take(Map.of("waitSeconds", 20)).id()).isEqualTo("eu");
  }

  @Test
  void singleReceivesOfRareMatchesReadEachBodyAboutOnce() {
    RestGroup group = withOneMatchInAHundred(2_000);
    long before = RowsRead.ofTable("topic_body");

    for (int match = 99; match < 2_000; match += 100) {
      assertThat(group.consume(1)).containsExactly("e" + match);
    }

    assertThat(RowsRead.ofTable("topic_body") - before).isLessThan(4_000);
  }

  @Test
  void oneReceiveLeasesTheMatchesAmongThousandsOfEvents() {
    assertThat(withOneMatchInAHundred(2_000).consume(100)).hasSize(20);
  }

  @Test
  void malformedSelectorCreatesNoGroup() {
    RestGroup group = RestGroup.named(topic, "wrong");

    assertThat(
            group.put(Map.of("filter", Map.of("selector", "region ="))).expect(400).text("detail"))
        .contains("selector is malformed at character");

    group.get().expect(404);
  }

  @Test
  void headerFromRestIsComparedWithANumber() {
    RestGroup group = RestGroup.of(topic, Map.of("filter", Map.of("selector", "region > 9")));

    publish("low", "order", "9");
    publish("high", "order", "10");
    publish("text", "order", "eu");

    assertThat(group.consume(10)).containsExactly("high");
  }

  @ParameterizedTest
  @ValueSource(strings = {"region = \"eu\"", "content-language = 'de'"})
  void selectorWithWrongQuotesCreatesNoGroup(String selector) {
    RestGroup group = RestGroup.named(topic, "wrong");

    assertThat(group.put(Map.of("filter", Map.of("selector", selector))).expect(400).text("detail"))
        .startsWith("filter.selector")
        .contains("quotes");
    group.get().expect(404);
  }

  private RestGroup withOneMatchInAHundred(int events) {
    for (int from = 0; from < events; from += 100) {
      List<Map<String, Object>> items =
          IntStream.range(from, from + 100)
              .mapToObj(
                  i ->
                      topic.item(
                          "e" + i,
                          Map.of("headers", Map.of("region", i % 100 == 99 ? "eu" : "us"))))
              .toList();
      assertThat(RestTopic.statuses(topic.publishBatch(items))).containsOnly(201);
    }
    return RestGroup.of(topic, Map.of("filter", Map.of("selector", "region = 'eu'")));
  }

  private void publish(String id, String type, String region) {
    topic
        .publish(id, Map.of("type", type, "key", "k", "headers", Map.of("region", region)))
        .expect(201);
  }
}

package io.restante.test.group;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.contract.OwnResources;
import io.restante.test.harness.Reply;
import io.restante.test.request.Refusals;
import io.restante.test.request.Rows;
import io.restante.test.topic.RestTopic;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Filters with the wildcards of other brokers, which would skip the events that they mean. */
@ExtendWith(OwnResources.class)
record GroupWildcardsIT(RestTopic topic) {
  private static final String NO_PATTERNS = "{\"types\":[],\"keys\":[],\"headers\":{}}";

  @Test
  void newFilterIsRefusedWithTheFormsThatWork() {
    topic.put(Map.of("filterHeaders", List.of("region"))).expect(200);
    RestGroup group = RestGroup.named(topic, "billing");
    Map<String, Map<String, ?>> filters =
        Map.of(
            "filter.types", Map.of("types", List.of("order.paid", "*.created")),
            "filter.keys", Map.of("keys", List.of("order.#")),
            "filter.headers", Map.of("headers", Map.of("region", List.of("*-west"))));

    filters.forEach(
        (field, filter) -> {
          Reply reply = group.put(Map.of("filter", filter));
          Refusals.require(reply, 400, "VALIDATION_FAILED");
          assertThat(reply.text("detail")).startsWith(field).contains("order.*", "LIKE");
        });

    group.get().expect(404);
  }

  @Test
  void selectorOfTheRefusalSelectsByTheEndOfAType() {
    RestGroup group =
        RestGroup.of(topic, Map.of("filter", Map.of("selector", "JMSType LIKE '%.created'")));
    topic.publish("paid", Map.of("type", "order.paid")).expect(201);
    topic.publish("created", Map.of("type", "order.created")).expect(201);

    assertThat(group.consume(10)).containsExactly("created");
  }

  @Test
  void storedFilterIsAFindingUntilItIsChanged() {
    RestGroup.of(
        topic, Map.of("filter", Map.of("types", List.of("a.*", "c#"), "selector", "2 * 3 > 1")));
    RestGroup group = stored("types", NO_PATTERNS.replaceFirst("\\[]", "[\"*.created\"]"));
    RestGroup byHeader = stored("headers", NO_PATTERNS.replace("{}", "{\"r\":[\"eu/+/x\"]}"));
    assertThat(findings("UNSUPPORTED_WILDCARD"))
        .containsExactly(byHeader.resource(), group.resource());

    group.put(Map.of("maxAttempts", 3)).expect(200);
    group.pause().expect(200);
    Refusals.require(change(group, "*.paid"), 400, "VALIDATION_FAILED");
    change(group, "order.*").expect(200);

    assertThat(findings("UNSUPPORTED_WILDCARD")).containsExactly(byHeader.resource());
  }

  @Test
  void storedSelectorWithWrongQuotesIsAFinding() {
    RestGroup text = withSelector("a", "region = \\\"eu\\\"");
    RestGroup name = withSelector("b", "content-language = 'de'");
    withSelector("c", "note = 'x=\\\"y\\\"' AND \\\"content-language\\\" = 'de'");

    assertThat(findings("WRONG_QUOTES")).containsExactly(text.resource(), name.resource());
  }

  private RestGroup withSelector(String name, String asJson) {
    return stored(name, NO_PATTERNS.replace("{}", "{},\"selector\":\"" + asJson + "\""));
  }

  private RestGroup stored(String name, String filter) {
    RestGroup group = RestGroup.named(topic, name);
    group.put(Map.of()).expect(201);
    Rows.change(
        "UPDATE topic_group g JOIN topic t ON t.id = g.topic_id SET g.filter = ?"
            + " WHERE t.name = ? AND g.name = ?",
        filter,
        topic.name(),
        name);
    return group;
  }

  private static Reply change(RestGroup group, String type) {
    return group.put(Map.of("filter", Map.of("types", List.of(type)), "expectedGeneration", 1));
  }

  private List<String> findings(String reason) {
    JsonNode overview =
        topic.caller().get("/domains/" + topic.domain() + "/overview").expect(200).json();
    return overview.path("findings").findParents("reason").stream()
        .filter(finding -> finding.path("reason").asText().equals(reason))
        .map(finding -> finding.path("resource").asText())
        .filter(resource -> resource.startsWith("topics/" + topic.name() + "/"))
        .toList();
  }
}

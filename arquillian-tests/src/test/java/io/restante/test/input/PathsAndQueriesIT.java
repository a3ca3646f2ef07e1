package io.restante.test.input;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.access.ApiDocument;
import io.restante.test.contract.OwnResources;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.queue.RestQueue;
import io.restante.test.record.RestCollection;
import io.restante.test.request.Refusals;
import io.restante.test.route.ApiCalls;
import io.restante.test.route.Route;
import io.restante.test.route.WriteParameters;
import io.restante.test.topic.RestTopic;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

@ExtendWith(OwnResources.class)
record PathsAndQueriesIT(TestDomain domain) {

  @Test
  void semicolonNeverNamesAnotherResource() {
    RestQueue queue = RestQueue.in(domain, Map.of());
    String records = RestCollection.in(domain, Map.of()).path() + "/records/";
    domain.admin().put(records + "cart", Map.of("value", 1)).expect(201);

    Reply refused = Refusals.requireInvalid(domain.admin().delete(queue.path() + ";old"), "queue");
    domain.admin().put(records + "cart;2", Map.of("value", 2)).expect(201);
    Refusals.require(domain.admin().post(queue.path() + "/pause;now", null), 404, "NOT_FOUND");

    assertThat(refused.text("detail")).endsWith("It has the character ';'");
    assertThat(queue.get().expect(200).text("paused")).isEqualTo("false");
    assertThat(domain.admin().get(records + "cart").text("value")).isEqualTo("1");
    assertThat(domain.admin().get(records + "cart%3B2").text("value")).isEqualTo("2");
  }

  @Test
  void refusalOfALostPlusSaysHowToWriteIt() {
    String events = RestTopic.in(domain, Map.of()).path() + "/events?key=";

    assertThat(Refusals.requireInvalid(domain.admin().get(events + "+4912"), "key").text("detail"))
        .endsWith("write %2B")
        .doesNotContain("4912");
    domain.admin().get(events + "%2B4912").expect(200);
  }

  @Test
  void refusalOfANameQuotesItWithinALimit() {
    RestQueue queue = RestQueue.in(domain, Map.of());
    Reply header = queue.enqueue("m", Map.of("headers", Map.of("a", "1", "app/version", "2")));
    Reply name = domain.admin().put(base() + "/queues/" + "n".repeat(2_000), "{}");

    assertThat(header.expect(400).text("detail")).contains("names", "\"app/version\"");
    assertThat(name.expect(400).text("detail")).contains("\"nnn", "...\"").hasSizeLessThan(200);
  }

  @ParameterizedTest
  @CsvSource({"queues, queue", "mailboxes, mailbox", "topics, topic", "collections, collection"})
  void dotsAreNoNameOfANewResource(String list, String field) {
    for (String name : List.of("%2E", "%2E%2E")) {
      Refusals.requireInvalid(domain.admin().put(base() + "/" + list + "/" + name, "{}"), field);
    }
    domain.admin().put(base() + "/" + list + "/...", "{}").expect(201);
  }

  @Test
  void dotsAreNoNameOfADomainGroupScheduleOrSaga() {
    RestClient admin = domain.admin();
    Refusals.requireInvalid(admin.put("/domains/%2E%2E", "{}"), "domain");
    Refusals.requireInvalid(
        admin.put(RestTopic.in(domain, Map.of()).path() + "/groups/%2E%2E", "{}"), "group");
    Refusals.requireInvalid(admin.put(base() + "/schedules/%2E%2E", "{}"), "schedule");
    Refusals.requireInvalid(
        admin.with("If-None-Match", "*").put(base() + "/sagas/%2E%2E", Map.of("data", 1)), "saga");
  }

  @ParameterizedTest
  @CsvSource({
    "true, 204",
    "True, 204",
    "TRUE, 204",
    "false, 409",
    "False, 409",
    "0, 409",
    "1, 400",
    "yes, 400",
    "'', 400"
  })
  void booleanIsTrueFalseOrRefused(String force, int status) {
    RestQueue queue = RestQueue.in(domain, Map.of());
    queue.enqueue("m").expect(201);

    domain.admin().delete(queue.path() + "?force=" + force).expect(status);
  }

  @Test
  void everyBooleanParameterRefusesOtherWords() {
    Refusals.requireInvalid(domain.admin().get(base() + "/sagas?overdue=yes"), "overdue");
    Refusals.requireInvalid(
        domain.admin().get(base() + "/topics/t/latest?withRetained=1"), "withRetained");
    Refusals.requireInvalid(domain.admin().put(base() + "/schedules/s?dryRun=on", "{}"), "dryRun");
    domain.admin().get(base() + "/sagas?overdue=True").expect(200);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2040-01-01T11:00:00+01:00",
        "2040-01-01T11:00:00%2B01:00",
        "2040-01-01%2010:00:00Z"
      })
  void timeInAQueryMayHaveAnUnescapedPlus(String after) {
    String schedule = schedule(Map.of("cron", "@hourly"));

    Reply next = domain.admin().get(schedule + "/next?count=1.0&after=" + after).expect(200);

    assertThat(next.json().findValuesAsText("dueAt")).containsExactly("2040-01-01T11:00:00Z");
  }

  @ParameterizedTest
  @CsvSource({
    "'30\t2\t*\t*\t*', UTC, 2040-07-01T02:30:00Z",
    "@daily, GB, 2040-07-01T23:00:00Z",
    "@monthly, GMT, 2040-08-01T00:00:00Z",
    "0 12 L-2 * ?, UTC, 2040-07-29T12:00:00Z"
  })
  void cronHasItsCommonForms(String cron, String zone, String dueAt) {
    String schedule = schedule(Map.of("cron", cron, "timeZone", zone));

    Reply next = domain.admin().get(schedule + "/next?count=1&after=2040-07-01T00:00:00Z");

    assertThat(next.expect(200).json().findValuesAsText("dueAt")).containsExactly(dueAt);
    assertThat(domain.admin().get(schedule).text("cron")).isEqualTo(cron);
  }

  @ParameterizedTest
  @ValueSource(strings = {"\"1\"", "W/\"1\"", "\"1-gzip\"", "1"})
  void revisionMayBeWeak(String tag) {
    String record = RestCollection.in(domain, Map.of()).path() + "/records/k";
    domain.admin().put(record, Map.of("value", 1)).expect(201);
    RestClient conditional = domain.admin().with("If-Match", tag);

    conditional.put(record, Map.of("value", 2)).expect(200);

    Refusals.require(conditional.put(record, Map.of("value", 3)), 409, "REVISION_CONFLICT");
  }

  static Stream<Route> routesWithoutABody() {
    JsonNode paths = ApiDocument.read().path("paths");
    return ApiDocument.routes().stream()
        .filter(
            route ->
                paths
                    .path(route.template())
                    .path(route.method().toLowerCase(Locale.ROOT))
                    .path("responses")
                    .propertyStream()
                    .map(Map.Entry::getKey)
                    .filter(status -> status.startsWith("2"))
                    .toList()
                    .equals(List.of("204")));
  }

  @ParameterizedTest
  @MethodSource("routesWithoutABody")
  void answerWithoutABodyIgnoresAccept(Route route) {
    Map<String, String> parameters = WriteParameters.needed(route, domain, domain.admin());

    ApiCalls.send(domain.admin().with("Accept", "application/problem+json"), route, parameters)
        .expect(204);
  }

  private String schedule(Map<String, String> plan) {
    Map<String, Object> body = new HashMap<>(plan);
    body.put("from", "2040-01-01T00:00:00Z");
    body.put("send", Map.of("queue", RestQueue.in(domain, Map.of()).name(), "payload", 1));
    domain.admin().put(base() + "/schedules/s", body).expect(201);
    return base() + "/schedules/s";
  }

  private String base() {
    return "/domains/" + domain.domain();
  }
}

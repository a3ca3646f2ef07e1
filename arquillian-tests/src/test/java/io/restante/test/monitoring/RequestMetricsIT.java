package io.restante.test.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.error.ErrorCode;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.TestServer;
import io.restante.test.queue.RestQueue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The metrics of requests, and what holds for all metrics. */
class RequestMetricsIT {
  private static final String SEND = "/v1/domains/{domain}/queues/{queue}/messages";
  private static final String REQUESTS = "restante_http_requests_total";
  private static final String REFUSALS = "restante_http_refusals_total";

  private final RestQueue queue =
      RestQueue.in(TestDomain.newDomain(), Map.of("maxStoredMessages", 2));
  private final Scrape before = Scrape.now();

  @Test
  void requestsAreCountedAndTimedByThePatternOfTheirRoute() {
    queue.enqueue("1").expect(201);
    queue.enqueue("2").expect(201);
    queue.enqueue("3").expect(429);
    queue.as(RestClient.at(TestServer.baseUri())).enqueue("4").expect(401);

    Scrape after = Scrape.now();
    assertThat(growth(after, REQUESTS, "method", "POST", "route", SEND, "outcome", "SUCCESS"))
        .isEqualTo(2);
    assertThat(growth(after, REQUESTS, "method", "POST", "route", SEND, "outcome", "CLIENT_ERROR"))
        .isEqualTo(2);
    assertThat(
            growth(
                after,
                "restante_http_request_seconds_bucket",
                "method",
                "POST",
                "route",
                SEND,
                "le",
                "30.0"))
        .isEqualTo(4);
    assertThat(growth(after, "restante_http_request_seconds_sum", "method", "POST", "route", SEND))
        .isPositive();
    assertThat(growth(after, REFUSALS, "code", "RESOURCE_EXHAUSTED")).isEqualTo(1);
    assertThat(growth(after, REFUSALS, "code", "UNAUTHENTICATED")).isEqualTo(1);
  }

  @Test
  void refusalThatWasStoredForAnIdempotencyKeyIsCountedAgain() {
    queue.enqueue("1").expect(201);
    RestQueue withKey = queue.as(queue.caller().withKey(queue.domain()));

    String code = withKey.enqueue("1", Map.of("payload", "other")).expect(409).text("code");
    withKey.enqueue("1", Map.of("payload", "other")).expect(409);

    assertThat(growth(Scrape.now(), REFUSALS, "code", code)).isEqualTo(2);
  }

  @Test
  void pathsAndMethodsOfClientsCreateNoSeries() {
    queue.caller().get("/secret-" + queue.name()).expect(404);
    queue.caller().send("SECRET", queue.path(), null);

    Scrape after = Scrape.now();
    assertThat(after.series(REQUESTS)).hasSameSizeAs(before.series(REQUESTS));
    assertThat(after.text()).doesNotContain("secret-", "SECRET");
    assertThat(growth(after, REQUESTS, "route", "other", "outcome", "CLIENT_ERROR")).isPositive();
    assertThat(growth(after, REFUSALS, "code", "NOT_FOUND")).isEqualTo(1);
  }

  @Test
  void eachRouteAndCodeHasItsSeriesFromTheStart() {
    List<String> routes = new ArrayList<>();
    RestClient.at(TestServer.rootUri())
        .get("openapi?format=JSON")
        .expect(200)
        .json()
        .path("paths")
        .properties()
        .forEach(
            path ->
                path.getValue().properties().stream()
                    .filter(operation -> operation.getValue().has("responses"))
                    .forEach(
                        operation ->
                            routes.add(
                                operation.getKey().toUpperCase(Locale.ROOT)
                                    + " "
                                    + path.getKey().replaceFirst("^/restante", ""))));

    assertThat(before.series(REQUESTS, "outcome", "SERVER_ERROR"))
        .map(series -> series.labels().get("method") + " " + series.labels().get("route"))
        .hasSizeGreaterThan(100)
        .containsAll(routes);
    assertThat(before.series(REFUSALS)).hasSameSizeAs(ErrorCode.values());
    assertThat(before.value("restante_due_refused_total", "kind", "saga", "code", "NOT_ACCEPTABLE"))
        .isZero();
  }

  @Test
  void eachMetricHasAHelpTextAndIsInTheManual() throws IOException {
    String manual = Files.readString(Path.of("../docs/operations/metrics.md"));
    List<String> helps =
        Scrape.fresh().text().lines().filter(line -> line.startsWith("# HELP restante_")).toList();

    assertThat(helps).hasSizeGreaterThan(50).allMatch(help -> help.matches("# HELP \\w+ \\w+.*"));
    assertThat(helps)
        .map(help -> help.replaceFirst("# HELP (\\w+?)(_max)? .*", "$1"))
        .map(name -> name.replaceFirst("_(queue|topic|group|collection)s_", "_$1_"))
        .filteredOn(name -> !manual.contains("`" + name + "`"))
        .isEmpty();
  }

  @Test
  void statisticsOfUndertowAndOfTheBeansAreOn() {
    assertThat(before.series("undertow_request_count_total")).anyMatch(each -> each.value() > 0);
    assertThat(before.series("ejb3_invocations_total")).anyMatch(each -> each.value() > 0);
  }

  private double growth(Scrape after, String name, String... labels) {
    return after.value(name, labels) - before.value(name, labels);
  }
}

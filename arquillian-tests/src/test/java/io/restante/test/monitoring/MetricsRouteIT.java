package io.restante.test.monitoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.Reply;
import io.restante.test.harness.TestServer;
import io.restante.test.queue.RestQueue;
import io.restante.test.request.Refusals;
import io.restante.test.start.Timers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The metrics that the EAR serves. {@code SharedServerIT} has a server without the subsystem. */
class MetricsRouteIT {
  private static final TestDomain.Grant GRANT = new TestDomain.Grant("*", "metrics:read", "*");

  private final TestDomain domain = TestDomain.newDomain();
  private final TestPrincipal scraper = domain.principal(GRANT);

  @Test
  void namesLabelsTypesAndHelpTextsEqualThoseOfTheManagementPort() {
    RestQueue.in(domain, Map.of()).enqueue("1").expect(201);
    Timers.trigger(Scrape.GAUGES);

    // The gauges of resources can change between two scrapes.
    await()
        .atMost(Duration.ofSeconds(30))
        .untilAsserted(
            () -> {
              Set<Object> ofServer = withoutValues(Scrape.now());
              Set<Object> ofEar = withoutValues(scrape());
              assertThat(ofEar.stream().filter(each -> !ofServer.contains(each))).isEmpty();
              assertThat(ofServer.stream().filter(each -> !ofEar.contains(each))).isEmpty();
              assertThat(ofEar).hasSizeGreaterThan(1_000);
            });
    String[] send = {"method", "POST", "route", "/v1/domains/{domain}/queues/{queue}/messages"};
    assertThat(scrape().value("restante_http_request_seconds_sum", send)).isPositive();
  }

  @Test
  void grantOpensOnlyTheMetricsAndEndsAtOnce() {
    assertThat(scraper.client().get("/metrics").expect(200).header("Content-Type").orElseThrow())
        .contains("text/plain", "version=0.0.4");
    Refusals.require(scraper.client().get("/admin/nodes"), 403, "FORBIDDEN");
    RestQueue queue = RestQueue.in(domain, Map.of());
    Refusals.require(scraper.client().get(queue.path()), 403, "FORBIDDEN");

    domain.replaceGrants(scraper, domain.grant("admin", "*"));

    Refusals.require(scraper.client().get("/metrics"), 403, "FORBIDDEN");
  }

  @Test
  void grantForAPartOfTheInstallationIsRefused() {
    Refusals.require(put(domain.grant("metrics:read", "*")), 400, "VALIDATION_FAILED");
    Refusals.require(
        put(new TestDomain.Grant("*", "metrics:read", "queues/*")), 400, "VALIDATION_FAILED");
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  @Tag("system")
  void prometheusScrapesWithTheJobOfTheManual(int version, @TempDir Path directory)
      throws IOException {
    assumeTrue(version == 2 || Files.exists(Prometheus.VERSION_3), "needs .ci/prometheus-3");
    String program = version == 2 ? "prometheus" : Prometheus.VERSION_3.toString();
    try (Prometheus prometheus =
        Prometheus.ofEar(program, directory, TestServer.rootUri().getPort(), scraper.token())) {
      await()
          .atMost(Duration.ofMinutes(2))
          .ignoreExceptions()
          .until(() -> !prometheus.query("up == 1").isEmpty());

      assertThat(prometheus.query("restante_health_status")).isNotEmpty();
      assertThat(prometheus.query("jvm_memory_used_bytes{area='heap'}")).isNotEmpty();
      assertThat(prometheus.query("datasources_pool_in_use_count")).hasSize(2);
    }
  }

  private Reply put(TestDomain.Grant grant) {
    return domain
        .admin()
        .with("If-Match", "\"2\"")
        .put("/principals/" + scraper.id() + "/grants", Map.of("grants", List.of(grant)));
  }

  private Scrape scrape() {
    return new Scrape(scraper.client().get("/metrics").expect(200).text());
  }

  private static Set<Object> withoutValues(Scrape scrape) {
    Pattern shared =
        Pattern.compile(
            "^((# \\w+ )?restante_|jvm_memory_used_bytes|datasources_pool_in_use_count.*\"Restante(Own)?DS)");
    return scrape
        .text()
        .lines()
        .filter(shared.asPredicate())
        .map(line -> line.startsWith("#") ? line : identity(Scrape.parse(line)))
        .collect(Collectors.toSet());
  }

  /** For Prometheus, an empty label is the same as none. */
  private static Object identity(Scrape.Series series) {
    Map<String, String> labels = new HashMap<>(series.labels());
    labels.values().removeIf(String::isEmpty);
    return Map.entry(series.name(), labels);
  }
}

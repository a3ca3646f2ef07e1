package io.restante.platform.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MockClock;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.micrometer.core.instrument.simple.CountingMode;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The metrics of a node whose server has no Prometheus registry. */
class MeterFactoryTest {
  private static final MetricDefinition CALLS = new MetricDefinition("calls_total", "Calls");

  private final MockClock clock = new MockClock();

  /** Like a registry that pushes, it shows only the counts of the last full minute. */
  private final MeterRegistry server =
      new SimpleMeterRegistry(Map.of("simple.mode", CountingMode.STEP.name())::get, clock);

  private final MeterFactory meters = new MeterFactory(new CompositeMeterRegistry().add(server));

  @Test
  void scrapeAndServerBothGetTheCounts() {
    meters.counter(CALLS).increment(3);

    assertThat(meters.scrape())
        .contains(
            "# TYPE calls_total counter\n", "calls_total{WF_DEPLOYMENT=\"restante.ear\"} 3.0\n");
    clock.add(Duration.ofMinutes(1));
    assertThat(server.get(CALLS.name()).counter().count()).isEqualTo(3);
  }

  @Test
  void metersOfOtherApplicationsAreNeitherShownNorRemoved() {
    server.counter("orders").increment();
    meters.counter(CALLS).increment();
    assertThat(meters.scrape()).doesNotContain("orders");

    meters.removeAll();
    meters.counter(CALLS, "after", "undeployment").increment();

    assertThat(server.getMeters()).map(meter -> meter.getId().getName()).containsExactly("orders");
  }

  @Test
  void labelsAreEscapedAndRemovedSeriesVanish() {
    MultiGauge depths = meters.gauges(new MetricDefinition("depth", "Depth"));
    depths.register(List.of(MultiGauge.Row.of(Tags.of("name", "a\"b\\c\n"), () -> Double.NaN)));
    assertThat(meters.scrape()).contains(",name=\"a\\\"b\\\\c\\n\"} NaN\n");

    depths.register(List.of());

    assertThat(meters.scrape()).doesNotContain("depth");
  }

  @Test
  void bucketsKeepTheirCountsWhileTheMaximumExpires() {
    Timer timer =
        Timer.builder("call_seconds")
            .description("Time")
            .serviceLevelObjectives(Duration.ofMillis(2), Duration.ofSeconds(1))
            .register(new CumulativeRegistry(clock));
    timer.record(Duration.ofMillis(2));
    timer.record(Duration.ofSeconds(3));
    assertThat(timer.max(TimeUnit.SECONDS)).isEqualTo(3);
    clock.add(Duration.ofDays(30));
    timer.record(Duration.ofMillis(500));

    PrometheusText text = new PrometheusText();
    text.add(timer, Tags.of("a", "b"));

    assertThat(text)
        .hasToString(
            """
            # HELP call_seconds Time
            # TYPE call_seconds histogram
            call_seconds_bucket{a="b",le="0.002"} 1.0
            call_seconds_bucket{a="b",le="1.0"} 2.0
            call_seconds_bucket{a="b",le="+Inf"} 3.0
            call_seconds_count{a="b"} 3.0
            call_seconds_sum{a="b"} 3.502
            # HELP call_seconds_max Time
            # TYPE call_seconds_max gauge
            call_seconds_max{a="b"} 0.5
            """);
  }
}

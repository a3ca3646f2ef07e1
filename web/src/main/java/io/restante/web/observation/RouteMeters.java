package io.restante.web.observation;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Timer;
import io.restante.platform.metrics.MeterFactory;
import io.restante.platform.metrics.MetricDefinition;
import io.undertow.util.StatusCodes;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

/** The meters of one route. They exist from the start of the application. */
final class RouteMeters {
  private static final MetricDefinition REQUESTS =
      new MetricDefinition("restante_http_requests_total", "Requests that this node has answered");
  private static final MetricDefinition SECONDS =
      new MetricDefinition(
          "restante_http_request_seconds",
          "Time from the head of a request until its response began, with the wait of a receive");

  /** The last limit is above the longest wait of a receive. */
  private static final List<Duration> LIMITS =
      LongStream.of(2, 5, 10, 25, 50, 100, 250, 1_000, 5_000, 30_000)
          .mapToObj(Duration::ofMillis)
          .toList();

  private final String method;
  private final String pattern;
  private final Timer times;
  private final Counter successes;
  private final Counter clientErrors;
  private final Counter serverErrors;

  RouteMeters(MeterFactory meters, String method, String pattern) {
    this.method = method;
    this.pattern = pattern;
    times = meters.histogram(SECONDS, LIMITS, "method", method, "route", pattern);
    successes = counter(meters, "SUCCESS");
    clientErrors = counter(meters, "CLIENT_ERROR");
    serverErrors = counter(meters, "SERVER_ERROR");
  }

  private Counter counter(MeterFactory meters, String outcome) {
    return meters.counter(REQUESTS, "method", method, "route", pattern, "outcome", outcome);
  }

  String method() {
    return method;
  }

  String pattern() {
    return pattern;
  }

  void record(int status, long nanos) {
    times.record(nanos, TimeUnit.NANOSECONDS);
    if (status >= StatusCodes.INTERNAL_SERVER_ERROR) {
      serverErrors.increment();
    } else if (status >= StatusCodes.BAD_REQUEST) {
      clientErrors.increment();
    } else {
      successes.increment();
    }
  }
}

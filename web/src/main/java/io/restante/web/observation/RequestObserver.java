package io.restante.web.observation;

import io.micrometer.core.instrument.Counter;
import io.restante.error.ErrorCode;
import io.restante.platform.metrics.MeterFactory;
import io.restante.platform.metrics.MetricDefinition;
import io.undertow.server.HttpHandler;
import io.undertow.server.HttpServerExchange;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.inject.Inject;
import java.util.EnumMap;
import java.util.Map;

/** Records each request when its response begins. So an event stream counts when it is opened. */
@ApplicationScoped
class RequestObserver {
  private static final MetricDefinition REFUSALS =
      new MetricDefinition(
          "restante_http_refusals_total", "Requests that were answered with a problem document");

  /** The method and the route of requests that were answered before a route was found. */
  static final String OTHER = "other";

  private final Map<ErrorCode, Counter> refusals = new EnumMap<>(ErrorCode.class);

  @Inject private MeterFactory meters;
  @Inject private BeanManager beans;

  private RouteMeters unmatched;
  private Spans spans;

  @PostConstruct
  void start() {
    unmatched = new RouteMeters(meters, OTHER, OTHER);
    spans = Spans.ofServer(beans);
    for (ErrorCode code : ErrorCode.values()) {
      refusals.put(code, meters.counter(REFUSALS, "code", code.name()));
    }
  }

  /** Returns a handler that needs no proxy of a bean, and never waits. */
  HttpHandler handler() {
    return this::observe;
  }

  private void observe(HttpServerExchange exchange) {
    Observation observation = new Observation(unmatched);
    Spans.Open span = spans.begin(exchange);
    exchange.putAttachment(Observation.KEY, observation);
    exchange.addResponseCommitListener(
        same -> {
          int status = exchange.getStatusCode();
          ErrorCode code = observation.refusal(status);
          observation.route().record(status, observation.elapsedNanos());
          if (code != null) {
            refusals.get(code).increment();
          }
          span.end(observation.route(), status, code);
        });
  }
}

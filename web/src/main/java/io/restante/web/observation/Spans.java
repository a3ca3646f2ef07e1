package io.restante.web.observation;

import io.restante.error.ErrorCode;
import io.undertow.server.HttpServerExchange;
import jakarta.enterprise.inject.spi.BeanManager;

/** Creates the spans of requests. */
interface Spans {
  Open NO_SPAN = (route, status, code) -> {};

  /** A span that has begun. */
  interface Open {
    /**
     * @param code null unless the request was refused
     */
    void end(RouteMeters route, int status, ErrorCode code);
  }

  Open begin(HttpServerExchange exchange);

  /**
   * Returns no spans unless the server has its OpenTelemetry subsystem, which brings the classes.
   */
  static Spans ofServer(BeanManager beans) {
    try {
      Class.forName("io.opentelemetry.api.OpenTelemetry");
      return OpenTelemetrySpans.of(beans);
    } catch (ClassNotFoundException withoutSubsystem) {
      return exchange -> NO_SPAN;
    }
  }
}

package io.restante.messaging;

import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.TextMapGetter;
import io.restante.identifier.Headers;
import jakarta.enterprise.inject.Instance;
import java.util.HashMap;
import java.util.Map;

/** Spans in OpenTelemetry. Only this class uses its types, because they may be absent. */
record TelemetrySpans(Tracer tracer) implements Spans {

  static Spans of(Instance<Object> beans) {
    Instance<OpenTelemetry> telemetry = beans.select(OpenTelemetry.class);
    return telemetry.isResolvable()
        ? new TelemetrySpans(telemetry.get().getTracer("io.restante.messaging"))
        : NONE;
  }

  @Override
  public Span send(String resource) {
    return start("send", resource, SpanKind.PRODUCER, Context.current());
  }

  @Override
  public Span process(String resource, Map<String, String> headers) {
    Context sender =
        W3CTraceContextPropagator.getInstance().extract(Context.root(), headers, new InMap());
    return start("process", resource, SpanKind.CONSUMER, sender);
  }

  private Span start(String operation, String resource, SpanKind kind, Context parent) {
    return new Started(
        parent.with(
            tracer
                .spanBuilder(operation + " " + resource)
                .setParent(parent)
                .setSpanKind(kind)
                .setAttribute("messaging.system", "restante")
                .setAttribute("messaging.operation.name", operation)
                .setAttribute("messaging.operation.type", operation)
                .setAttribute("messaging.destination.name", resource)
                .startSpan()));
  }

  private record Started(Context context) implements Span {
    @Override
    public void around(Runnable task) {
      context.wrap(task).run();
    }

    /** Headers that have a trace, or no room for one, stay unchanged. */
    @Override
    public Map<String, String> addTo(Map<String, String> headers) {
      Map<String, String> traced = new HashMap<>(headers);
      W3CTraceContextPropagator.getInstance().inject(context, traced, Map::put);
      return headers.containsKey("traceparent") || traced.size() > Headers.MOST ? headers : traced;
    }

    /** Records only the class of a failure, because its message may quote the payload. */
    @Override
    public void end(Throwable failure) {
      var span = io.opentelemetry.api.trace.Span.fromContext(context);
      if (failure != null) {
        span.setStatus(StatusCode.ERROR).setAttribute("error.type", failure.getClass().getName());
      }
      span.end();
    }
  }

  private static final class InMap implements TextMapGetter<Map<String, String>> {
    // The application's own OpenTelemetry may be one in which this method is abstract.
    @SuppressWarnings("deprecation")
    @Override
    public Iterable<String> keys(Map<String, String> headers) {
      return headers.keySet();
    }

    @Override
    public String get(Map<String, String> headers, String name) {
      return headers.get(name);
    }
  }
}

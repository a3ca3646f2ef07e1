package io.restante.adapter;

import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.TextMapGetter;
import io.restante.content.AmqpForm;
import io.restante.engine.body.AmqpMessage;
import io.restante.identifier.Address;
import io.restante.identifier.Headers;
import io.restante.topic.GroupAddress;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.BeanManager;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Traces deliveries with the server's OpenTelemetry. Only this class uses the types of
 * OpenTelemetry, because they may be absent.
 */
final class OpenTelemetryTraces implements DeliveryTraces {

  private final Tracer tracer;

  private OpenTelemetryTraces(OpenTelemetry telemetry) {
    tracer = telemetry.getTracer("io.restante");
  }

  static DeliveryTraces of(BeanManager beans) {
    Instance<OpenTelemetry> server = beans.createInstance().select(OpenTelemetry.class);
    return server.isResolvable() ? new OpenTelemetryTraces(server.get()) : NONE;
  }

  @Override
  public <T> Optional<T> process(Address source, byte[] message, Supplier<Optional<T>> delivery) {
    Context sender =
        W3CTraceContextPropagator.getInstance()
            .extract(
                Context.root(),
                AmqpMessage.readUpToBody(new AmqpForm(message)),
                MessagePropertyGetter.GETTER);
    String name = (source instanceof GroupAddress group ? group.topic() : source).resource();
    Span span =
        tracer
            .spanBuilder("process " + name)
            .setParent(sender)
            .setSpanKind(SpanKind.CONSUMER)
            .setAttribute("messaging.system", "restante")
            .setAttribute("messaging.operation.name", "process")
            .setAttribute("messaging.operation.type", "process")
            .setAttribute("messaging.destination.name", name)
            .startSpan();
    try {
      Optional<T> failure = sender.with(span).wrapSupplier(delivery).get();
      failure.ifPresent(any -> span.setStatus(StatusCode.ERROR));
      return failure;
    } finally {
      span.end();
    }
  }

  @Override
  public AmqpMessage continuedBy(AmqpMessage message) {
    Map<String, Object> trace = new TreeMap<>();
    W3CTraceContextPropagator.getInstance().inject(Context.current(), trace, Map::put);
    if (trace.toString().length() > MAX_CONTEXT_BYTES / 2) {
      trace.remove("tracestate");
    }
    return trace.isEmpty() || message.applicationProperties().containsKey("traceparent")
        ? message
        : message.withProperties(trace);
  }

  private enum MessagePropertyGetter implements TextMapGetter<AmqpMessage> {
    GETTER;

    @Override
    public Iterable<String> keys(AmqpMessage message) {
      return Headers.TRACE;
    }

    @Override
    public String get(AmqpMessage message, String name) {
      return message.applicationProperties().get(name) instanceof String value ? value : null;
    }
  }
}

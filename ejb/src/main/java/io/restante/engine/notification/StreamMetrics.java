package io.restante.engine.notification;

import io.micrometer.core.instrument.Counter;
import io.restante.platform.metrics.MeterFactory;
import io.restante.platform.metrics.MetricDefinition;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/** The meters of event streams. This is no bean, because streams still end while beans stop. */
public final class StreamMetrics {
  private static final MetricDefinition OPEN =
      new MetricDefinition("restante_streams_open", "Open event streams");
  private static final MetricDefinition ENDED =
      new MetricDefinition("restante_streams_ended_total", "Ended event streams, by their cause");

  private static final MetricDefinition MAXIMUM =
      new MetricDefinition("restante_streams_maximum", "The limit of open event streams");
  private static final MetricDefinition REFUSED =
      new MetricDefinition(
          "restante_streams_refused_total", "Refused event streams, by the limit that was reached");

  private final Counter refusedByNode;
  private final Counter refusedByPrincipal;
  private final AtomicInteger open = new AtomicInteger();
  private final Map<StreamEnd, Counter> ended = new EnumMap<>(StreamEnd.class);

  StreamMetrics(MeterFactory meters, Supplier<Number> maximum) {
    meters.gauge(MAXIMUM, maximum);
    refusedByNode = meters.counter(REFUSED, "limit", "node");
    refusedByPrincipal = meters.counter(REFUSED, "limit", "principal");
    meters.gauge(OPEN, open::get);
    for (StreamEnd cause : StreamEnd.values()) {
      ended.put(cause, meters.counter(ENDED, "cause", cause.name().toLowerCase(Locale.ROOT)));
    }
  }

  void refusedByNode() {
    refusedByNode.increment();
  }

  public void refusedByPrincipal() {
    refusedByPrincipal.increment();
  }

  public void opened() {
    open.incrementAndGet();
  }

  public void ended(StreamEnd cause) {
    open.decrementAndGet();
    ended.get(cause).increment();
  }
}

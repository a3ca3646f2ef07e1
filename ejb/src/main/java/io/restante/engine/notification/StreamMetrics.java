package io.restante.engine.notification;

import io.micrometer.core.instrument.Counter;
import io.restante.platform.metrics.MeterFactory;
import io.restante.platform.metrics.MetricDefinition;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/** The meters of event streams. This is no bean, because streams still end while beans stop. */
public final class StreamMetrics {
  private static final MetricDefinition OPEN =
      new MetricDefinition("restante_streams_open", "Open event streams");
  private static final MetricDefinition ENDED =
      new MetricDefinition("restante_streams_ended_total", "Ended event streams, by their cause");

  private final AtomicInteger open = new AtomicInteger();
  private final Map<StreamEnd, Counter> ended = new EnumMap<>(StreamEnd.class);

  StreamMetrics(MeterFactory meters) {
    meters.gauge(OPEN, open::get);
    for (StreamEnd cause : StreamEnd.values()) {
      ended.put(cause, meters.counter(ENDED, "cause", cause.name().toLowerCase(Locale.ROOT)));
    }
  }

  public void opened() {
    open.incrementAndGet();
  }

  public void ended(StreamEnd cause) {
    open.decrementAndGet();
    ended.get(cause).increment();
  }
}

package io.restante.monitoring.gauge;

import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.restante.platform.metrics.MeterFactory;
import io.restante.platform.metrics.MetricDefinition;
import java.util.Map;

/** A metric whose series change while the node runs. It has none before its first values. */
final class LabelledGauge {
  private final MultiGauge series;
  private volatile Map<Tags, Double> values = Map.of();

  LabelledGauge(MeterFactory meters, MetricDefinition metric) {
    series = meters.gauges(metric);
  }

  /** Replaces all values. A series that stays is not missing in a scrape at the same time. */
  void set(Map<Tags, Double> next) {
    values = next;
    series.register(next.keySet().stream().<MultiGauge.Row<?>>map(this::row).toList());
  }

  void set(double only) {
    set(Map.of(Tags.empty(), only));
  }

  private MultiGauge.Row<?> row(Tags labels) {
    return MultiGauge.Row.of(labels, () -> values.getOrDefault(labels, Double.NaN));
  }
}

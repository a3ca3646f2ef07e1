package io.restante.monitoring.gauge;

import io.restante.platform.job.MaintenanceTask;
import io.restante.platform.metrics.MeterFactory;
import io.restante.platform.metrics.MetricDefinition;
import io.restante.platform.time.Ticker;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.util.List;

/**
 * Refreshes the gauges of all kinds. All nodes read the database in the same second, so they show
 * the same values, unless a kind exceeds its budget. A scrape reads only memory. If the database
 * fails, the last values stay, and {@code restante_gauges_age_seconds} grows.
 */
@ApplicationScoped
class ResourceGauges {
  private static final MetricDefinition AGE =
      new MetricDefinition(
          "restante_gauges_age_seconds",
          "Time since this node began its last complete reading of the gauges of resources");

  @Inject @Any private Instance<GaugedKind> kinds;
  @Inject private GaugeReader reader;
  @Inject private MeterFactory meters;
  @Inject private Ticker ticker;

  private List<KindGauges> gauges;
  private volatile long readAt;

  @Produces
  MaintenanceTask task() {
    gauges = kinds.stream().map(kind -> new KindGauges(kind, meters, reader)).toList();
    readAt = ticker.nanos();
    meters.gauge(AGE, () -> (ticker.nanos() - readAt) / 1e9);
    return MaintenanceTask.at("5/10", "read the gauges of resources", this::refresh).alsoInAPause();
  }

  private synchronized void refresh() {
    long begun = ticker.nanos();
    gauges.forEach(KindGauges::refresh);
    readAt = begun;
  }
}

package io.restante.delivery.report;

import io.micrometer.core.instrument.Counter;
import io.restante.delivery.report.ReportReader.Backlog;
import io.restante.platform.job.MaintenanceTask;
import io.restante.platform.metrics.MeterFactory;
import io.restante.platform.metrics.MetricDefinition;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Counts the reports that this node has dropped, and those that wait for each queue. */
@ApplicationScoped
class ReportMonitor {
  private static final MetricDefinition DROPPED =
      new MetricDefinition(
          "restante_reports_dropped_total", "Reports of outcomes that this node has dropped");

  /** Why a report ends without a message. The names are the values of a label. */
  enum DropReason {
    QUEUE_DELETED,
    GRANT_LOST
  }

  private final Map<DropReason, Counter> dropped = new EnumMap<>(DropReason.class);
  private volatile Map<Long, Backlog> backlogs = Map.of();

  @Inject private MeterFactory meters;
  @Inject private ReportReader reader;

  @PostConstruct
  void register() {
    for (DropReason reason : DropReason.values()) {
      dropped.put(reason, meters.counter(DROPPED, "reason", reason.name()));
    }
  }

  @Produces
  MaintenanceTask task() {
    return MaintenanceTask.at("6/10", "count waiting reports", this::countBacklogs).alsoInAPause();
  }

  private void countBacklogs() {
    backlogs =
        reader.backlogs().stream().collect(Collectors.toMap(Backlog::queueId, Function.identity()));
  }

  void countDropped(DropReason reason) {
    dropped.get(reason).increment();
  }

  /** Returns the backlogs by the ids of their queues. They are up to ten seconds old. */
  Map<Long, Backlog> backlogs() {
    return backlogs;
  }
}

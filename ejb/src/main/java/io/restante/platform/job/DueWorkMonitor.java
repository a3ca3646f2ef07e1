package io.restante.platform.job;

import io.restante.platform.database.OldestEntryFinder;
import io.restante.platform.database.UnlockedReads;
import io.restante.platform.dispatch.DispatchGate;
import io.restante.platform.metrics.MeterFactory;
import io.restante.platform.metrics.MetricDefinition;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Measures the age of the oldest due work of each task. For a task with {@link
 * MaintenanceTask.DueRows}, each node reads it for the whole database. For the others, it is the
 * time since which the runs on this node have not ended their work. In a pause, nothing is due.
 */
@ApplicationScoped
public class DueWorkMonitor {
  private static final MetricDefinition OLDEST =
      new MetricDefinition(
          "restante_task_oldest_due_seconds", "Age of the oldest due work of a background task");

  private final Map<TaskRuns, DueWorkHistory> histories = new ConcurrentHashMap<>();

  @Inject private OldestEntryFinder oldestEntries;
  @Inject private UnlockedReads reads;
  @Inject private DispatchGate gate;
  @Inject private MeterFactory meters;
  @Inject private Clock clock;

  @Produces
  MaintenanceTask task() {
    return MaintenanceTask.at("9/10", "measure the oldest due work", this::measure).alsoInAPause();
  }

  void watch(TaskRuns runs) {
    DueWorkHistory history = new DueWorkHistory();
    histories.put(runs, history);
    meters.gauge(OLDEST, () -> history.last().toSeconds(), "task", runs.task().name());
  }

  /**
   * Returns the tasks whose oldest due work is old and grows, by name, and the age of this work.
   */
  public Map<String, Duration> fallingBehind() {
    Map<String, Duration> late = new TreeMap<>();
    histories.forEach(
        (runs, history) -> {
          if (history.isOldAndGrows()) {
            late.put(runs.task().name(), history.last());
          }
        });
    return late;
  }

  private void measure() {
    histories.forEach((runs, history) -> history.add(gate.isRunning() ? age(runs) : Duration.ZERO));
  }

  private Duration age(TaskRuns runs) {
    return runs.task().dueRows().stream()
        .map(this::age)
        .max(Comparator.naturalOrder())
        .orElseGet(runs::timeBehind);
  }

  private Duration age(MaintenanceTask.DueRows rows) {
    Instant until = clock.instant().minus(rows.maxAge());
    return reads
        .read(() -> oldestEntries.find(rows.index(), until))
        .map(first -> Duration.between(first, until))
        .orElse(Duration.ZERO);
  }
}

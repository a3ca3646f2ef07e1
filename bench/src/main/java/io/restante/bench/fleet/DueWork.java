package io.restante.bench.fleet;

import io.restante.bench.Figures;
import io.restante.bench.Servers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Reads the background work of a fleet by SQL, so that all releases are measured alike. */
record DueWork(Servers servers) {
  /** Work may be older than the period of its task by this time. */
  private static final int GRACE_SECONDS = 10;

  /** A published event has the end of its attempt in place of its due time. */
  private static final String EVENTS =
      """
      SELECT MIN(IF(state = 'PUBLISHED', created_at + INTERVAL %d SECOND, due_at))
        FROM outbox FORCE INDEX (outbox_due) WHERE event_type = '%s' AND due_at IS NOT NULL
      """;

  boolean hasEvents(String type) {
    return new StatementRunner(servers.database())
            .number(
                "SELECT EXISTS (SELECT 1 FROM outbox WHERE event_type = '%s' AND due_at IS NOT NULL)"
                    .formatted(type))
        > 0;
  }

  /** Adds the age of the oldest due work of each task, and notes whether a task has a backlog. */
  void report(Figures figures, String name, Duration tombstoneMaxAge) {
    List<String> behind = new ArrayList<>();
    List<Task> tasks =
        List.of(
            new Task("receipts", 1, EVENTS.formatted(0, "ACKNOWLEDGEMENT")),
            new Task("wakeUps", 1, EVENTS.formatted(Gateway.DELAY.toSeconds(), "WEBHOOK")),
            new Task("expiry", 5, "SELECT MIN(expires_at) FROM envelope"),
            new Task(
                "tombstones",
                10,
                "SELECT MIN(finalized_at) + INTERVAL %d SECOND FROM tombstone"
                    .formatted(tombstoneMaxAge.toSeconds())));
    for (Task task : tasks) {
      long millis =
          new StatementRunner(servers.database())
              .number(
                  "SELECT GREATEST(0, COALESCE(TIMESTAMPDIFF(MICROSECOND, (%s), UTC_TIMESTAMP(3)) DIV 1000, 0))"
                      .formatted(task.firstDue()));
      figures.add(name + ".oldestDue." + task.name() + "Millis", (double) millis);
      if (millis > (task.periodSeconds() + GRACE_SECONDS) * 1_000L) {
        behind.add(task.name());
      }
    }
    figures.note(name + ".backlog", behind.isEmpty() ? "none" : String.join(", ", behind));
  }

  private record Task(String name, int periodSeconds, String firstDue) {}
}

package io.restante.engine.resource;

import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import io.restante.platform.job.MaintenanceTask;
import jakarta.persistence.EntityManager;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Manages the expiry of temporary queues, topics and groups. A task deletes each such resource that
 * was not renewed within {@link #TIME_TO_LIVE}.
 */
public enum TemporaryResource {
  QUEUE("queue"),
  TOPIC("topic"),
  GROUP("topic_group");

  /** How long a temporary resource exists after its last renewal. */
  public static final Duration TIME_TO_LIVE = Duration.ofMinutes(10);

  /** How often a node renews the temporary resources of its consumers. */
  public static final Duration RENEWAL_INTERVAL = Duration.ofMinutes(1);

  private static final int DELETIONS_BETWEEN_PAUSES = 100;

  private final String table;

  TemporaryResource(String table) {
    this.table = table;
  }

  /** Makes a resource temporary, or extends its time. Locks only its row. */
  public void extend(EntityManager entities, long id, Instant now) {
    new SqlStatement("UPDATE " + table + " SET temporary_until = ? WHERE id = ?")
        .execute(entities, now.plus(TIME_TO_LIVE), id);
  }

  public boolean includes(EntityManager entities, long id) {
    return !select(entities, "r.id = ? AND r.temporary_until IS NOT NULL", id).isEmpty();
  }

  /** Passes on the id of one resource whose time is over. Returns false if there is none. */
  public boolean deleteAbandoned(EntityManager entities, Instant now, Consumer<List<Long>> delete) {
    List<Long> ids = select(entities, "r.temporary_until < ? LIMIT 1", now);
    if (!ids.isEmpty()) {
      delete.accept(ids);
    }
    return !ids.isEmpty();
  }

  private List<Long> select(EntityManager entities, String condition, Object value) {
    return new SqlStatement("SELECT r.id FROM " + table + " r WHERE " + condition)
        .list(entities, ResultRow::number, value);
  }

  /**
   * Returns the task that deletes expired resources.
   *
   * @param deleteOne returns false if none is left
   */
  public static MaintenanceTask task(String name, BooleanSupplier deleteOne) {
    return MaintenanceTask.inBatches(
        "6/10",
        name,
        budget -> {
          int deleted = 0;
          boolean goesOn = true;
          while (goesOn && deleteOne.getAsBoolean()) {
            goesOn = ++deleted % DELETIONS_BETWEEN_PAUSES != 0 || budget.allowsMore();
          }
        });
  }
}

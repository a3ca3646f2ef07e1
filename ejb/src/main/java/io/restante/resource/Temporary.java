package io.restante.resource;

import io.restante.database.Row;
import io.restante.database.Sql;
import io.restante.job.MaintenanceTask;
import jakarta.persistence.EntityManager;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** What temporary queues, topics and groups have in common. */
public enum Temporary {
  QUEUE("queue"),
  TOPIC("topic"),
  GROUP("topic_group");

  /** The beginning of their names. */
  public static final String PREFIX = "tmp.";

  /** How long one exists after its last extension. */
  public static final Duration LIFE = Duration.ofMinutes(10);

  /** How often a node extends those of its consumers. */
  public static final Duration EXTENSION = Duration.ofMinutes(1);

  /** The most that one run of a task deletes. */
  private static final int ABANDONED = 100;

  private final String table;

  Temporary(String table) {
    this.table = table;
  }

  /** Makes a resource temporary, or extends its time. Locks only its row. */
  public void extend(EntityManager entities, long id, Instant now) {
    new Sql("UPDATE " + table + " SET temporary_until = ? WHERE id = ?")
        .execute(entities, now.plus(LIFE), id);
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
    return new Sql("SELECT r.id FROM " + table + " r WHERE " + condition)
        .list(entities, Row::number, value);
  }

  /**
   * Returns the task that deletes those whose time is over.
   *
   * @param deleteOne returns false if none is left
   */
  public static MaintenanceTask task(String name, BooleanSupplier deleteOne) {
    return MaintenanceTask.at(
        "6/10",
        name,
        () -> {
          int deleted = 0;
          while (deleted < ABANDONED && deleteOne.getAsBoolean()) {
            deleted++;
          }
        });
  }
}

package io.restante.topic.group.store;

import io.restante.engine.failure.FailureDetailStore;
import io.restante.platform.database.BulkInsert;
import io.restante.platform.database.JsonList;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/** Table {@code topic_dead_letter}. It is written under the lock of the group. */
@ApplicationScoped
public class DeadEventStore {
  private static final String EVENTS =
      "SELECT " + SqlStatement.columns("x", DeadEvent.COLUMNS) + " FROM topic_dead_letter x";

  private static final BulkInsert<DeadEvent> STORE =
      BulkInsert.into("topic_dead_letter", DeadEvent.COLUMNS, DeadEvent::bindTo)
          .orUpdate("reason", "attempts", "last_at", "redriven", "redrives");

  private static final SqlStatement DELETE =
      new SqlStatement(
          """
          DELETE x FROM JSON_TABLE(?, '$[*]' COLUMNS (
            group_id BIGINT PATH '$[0]', position BIGINT PATH '$[1]')) k
            STRAIGHT_JOIN topic_dead_letter x FORCE INDEX (topic_dead_letter_group)
              ON x.group_id = k.group_id AND x.position = k.position
          """);

  private static final SqlStatement PAGE =
      new SqlStatement(
          EVENTS
              + " FORCE INDEX (topic_dead_letter_group) WHERE x.group_id = ? AND x.position > ?"
              + " AND (? IS NULL OR x.reason = ?) AND (? OR NOT x.redriven)"
              + " AND (? IS NULL OR x.last_at <= ?) ORDER BY x.position LIMIT ?");

  private static final SqlStatement AT =
      new SqlStatement(
          EVENTS
              + " FORCE INDEX (topic_dead_letter_group)"
              + " JOIN JSON_TABLE(?, '$[*]' COLUMNS (position BIGINT PATH '$')) k"
              + " ON k.position = x.position WHERE x.group_id = ? ORDER BY x.position");

  private static final SqlStatement DELETE_AFTER =
      new SqlStatement("DELETE FROM topic_dead_letter WHERE group_id = ? AND position > ?");

  private static final SqlStatement END_REDRIVES =
      new SqlStatement(
          "UPDATE topic_dead_letter SET redriven = FALSE WHERE group_id = ? AND redriven");

  private static final SqlStatement COUNT =
      new SqlStatement(
          "SELECT COUNT(*) FROM topic_dead_letter x WHERE x.group_id = ? AND x.position > ?");

  /** Deletes the rows of events that outlived their removal only because of dead letters. */
  private static final String DELETE_REMOVED =
      """
      DELETE e FROM JSON_TABLE(?, '$[*]' COLUMNS (
        group_id BIGINT PATH '$[0]', position BIGINT PATH '$[1]')) k
        STRAIGHT_JOIN %s e FORCE INDEX (PRIMARY) ON e.topic_id = ? AND e.position = k.position
        WHERE e.position < ? AND NOT EXISTS (SELECT 1 FROM topic_dead_letter d
          WHERE d.topic_id = e.topic_id AND d.position = e.position)
      """;

  private static final SqlStatement DELETE_BODIES =
      new SqlStatement(DELETE_REMOVED.formatted("topic_body"));
  private static final SqlStatement DELETE_EVENTS =
      new SqlStatement(DELETE_REMOVED.formatted("topic_event"));

  private static final SqlStatement DELETED =
      new SqlStatement("SELECT first_position, events_from FROM topic_counter WHERE topic_id = ?");

  @PersistenceContext private EntityManager entities;
  @Inject private FailureDetailStore.OfGroups failures;

  /** The positions before which the rows of bodies and of events may be deleted. */
  private record Deleted(long bodies, long events) {}

  /** Stores dead letters. If one exists already, it is replaced. */
  public void store(Collection<DeadEvent> events) {
    STORE.run(entities, events);
  }

  public void delete(Collection<UnfinishedEvent.Key> keys) {
    if (!keys.isEmpty()) {
      DELETE.execute(entities, JsonList.of(keys, UnfinishedEvent.Key::writeTo));
    }
  }

  /**
   * Deletes the rows of removed events whose last dead letter is finished.
   *
   * @param finished the finished dead letters of groups of the topic
   */
  public void deleteRemoved(long topicId, Collection<UnfinishedEvent.Key> finished) {
    String keys = JsonList.of(finished, UnfinishedEvent.Key::writeTo);
    for (Deleted deleted :
        DELETED.list(entities, row -> new Deleted(row.number(), row.number()), topicId)) {
      DELETE_BODIES.execute(entities, keys, topicId, deleted.bodies());
      DELETE_EVENTS.execute(entities, keys, topicId, deleted.events());
    }
  }

  /**
   * Prepares the dead letters of a group that begins again after a position. Later ones are
   * deleted, because the group examines their events again. Returns how many are left.
   */
  public long restart(long groupId, long checkpoint) {
    DELETE_AFTER.execute(entities, groupId, checkpoint);
    failures.deleteAfter(groupId, checkpoint);
    END_REDRIVES.execute(entities, groupId);
    return countAfter(groupId, 0);
  }

  /** Counts the dead letters after a position. */
  public long countAfter(long groupId, long position) {
    return COUNT.list(entities, ResultRow::number, groupId, position).get(0);
  }

  /**
   * Returns dead letters after a position.
   *
   * @param reason selects only dead letters with this reason; null selects all
   * @param withRedriven whether dead letters that can be leased again are included
   */
  public List<DeadEvent> page(
      long groupId, long after, String reason, boolean withRedriven, int limit) {
    return PAGE.list(
        entities, DeadEvent::read, groupId, after, reason, reason, withRedriven, null, null, limit);
  }

  /**
   * Returns the first dead letters that are not redriven.
   *
   * @param reason selects only dead letters with this reason; null selects all
   * @param through selects only events that were dead letters at this time; null selects all
   */
  public List<DeadEvent> first(long groupId, String reason, Instant through, int limit) {
    return PAGE.list(
        entities, DeadEvent::read, groupId, 0L, reason, reason, false, through, through, limit);
  }

  /** Returns the dead letters at these positions. */
  public List<DeadEvent> at(long groupId, Collection<Long> positions) {
    return AT.list(
        entities,
        DeadEvent::read,
        JsonList.of(Set.copyOf(positions), (position, json) -> json.write(position)),
        groupId);
  }
}

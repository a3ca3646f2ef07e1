package io.restante.topic.administration;

import io.restante.platform.database.ResultRow;
import io.restante.platform.database.RowLock;
import io.restante.platform.database.SqlStatement;
import io.restante.platform.time.ExpiryClock;
import io.restante.topic.store.EventStore;
import io.restante.topic.store.EventTotals;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The transactions of {@link RemovedEventCleaner}. */
@Stateless
@TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
public class RemovedEventsTransaction {
  /**
   * The ids of removed events are forgotten later, so the rows of events outlive their bodies. A
   * deleted topic begins at position 1 again, because earlier runs have left the events of its dead
   * letters.
   */
  private static final SqlStatement TOPICS =
      new SqlStatement(
          """
          SELECT c.topic_id, t.id IS NULL,
            IF(t.id IS NULL, 1, c.bodies_from), IF(t.id IS NULL, 1, c.events_from),
            IF(t.id IS NULL, c.next_position, c.first_position)
            FROM topic_counter c FORCE INDEX (PRIMARY) LEFT JOIN topic t ON t.id = c.topic_id
            WHERE c.topic_id > ? AND (t.id IS NULL OR c.bodies_from < c.first_position
              OR c.events_from < c.first_position AND COALESCE((
                SELECT e.published_at FROM topic_event e FORCE INDEX (PRIMARY)
                  WHERE e.topic_id = c.topic_id AND e.position >= c.events_from
                  ORDER BY e.position LIMIT 1) <= ?, TRUE))
            ORDER BY c.topic_id LIMIT ?
          """);

  private static final String DELETE =
      "DELETE FROM %1$s WHERE topic_id = ? AND position >= ? AND position < ?"
          + " AND NOT EXISTS (SELECT 1 FROM topic_dead_letter d"
          + " WHERE d.topic_id = %1$s.topic_id AND d.position = %1$s.position)"
          + " ORDER BY position LIMIT ? RETURNING position";

  private static final SqlStatement UNUSED_LATEST =
      new SqlStatement(
          """
          SELECT c.topic_id
            FROM topic_counter c FORCE INDEX (PRIMARY) LEFT JOIN topic t ON t.id = c.topic_id
            WHERE c.topic_id > 0 AND t.latest_per_key IS NOT TRUE AND (
              SELECT l.position FROM topic_latest l FORCE INDEX (PRIMARY)
                WHERE l.topic_id = c.topic_id ORDER BY l.position LIMIT 1) IS NOT NULL
            ORDER BY c.topic_id LIMIT ?
          """);

  private static final SqlStatement DELETE_LATEST =
      new SqlStatement("DELETE FROM topic_latest WHERE topic_id = ? ORDER BY position LIMIT ?");

  private static final SqlStatement SAVE =
      new SqlStatement(
          "UPDATE topic_counter SET bodies_from = GREATEST(bodies_from, ?),"
              + " events_from = GREATEST(events_from, ?) WHERE topic_id = ?");

  private static final SqlStatement DELETE_COUNTERS =
      new SqlStatement(
          "DELETE FROM topic_counter WHERE topic_id = ?"
              + " AND NOT EXISTS (SELECT 1 FROM topic_latest l WHERE l.topic_id = ?)");

  private static final RowLock<Long> COUNTERS =
      new RowLock<>("c.topic_id", "topic_counter c", "c.topic_id", "", ResultRow::number);

  @PersistenceContext private EntityManager entities;
  @Inject private EventStore events;
  @Inject private TopicConfig config;
  @Inject private ExpiryClock expiryClock;

  /**
   * A topic with rows to delete.
   *
   * @param deleted whether the topic itself was deleted
   * @param bodiesFrom the rows of bodies before this position are deleted
   * @param eventsFrom the rows of events before this position are deleted
   * @param end the events before this position are removed
   */
  public record RemovedRange(
      long topicId, boolean deleted, long bodiesFrom, long eventsFrom, long end) {}

  /**
   * The result of a batch for one topic.
   *
   * @param rest the rows that are left
   * @param hasMore whether some of them may be deleted now
   * @param isSaved whether the counters of the topic have this progress
   */
  public record Progress(RemovedRange rest, boolean hasMore, boolean isSaved) {}

  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public List<RemovedRange> find(long after, int limit) {
    return TOPICS.list(
        entities,
        row -> new RemovedRange(row.number(), row.flag(), row.number(), row.number(), row.number()),
        after,
        forgottenUntil(),
        limit);
  }

  /**
   * Deletes up to {@code limit} bodies and events of each topic. Then it locks the counters that
   * are free, and stores how far it came. It waits for no counters, because it holds other rows.
   */
  public List<Progress> delete(List<RemovedRange> topics, int limit) {
    Map<RemovedRange, Boolean> reached = new LinkedHashMap<>();
    for (RemovedRange topic : topics) {
      long bodies = delete("topic_body", topic.topicId(), topic.bodiesFrom(), topic.end(), limit);
      long forgotten = Math.min(bodies, forgottenEnd(topic));
      long eventRows = delete("topic_event", topic.topicId(), topic.eventsFrom(), forgotten, limit);
      reached.put(
          new RemovedRange(topic.topicId(), topic.deleted(), bodies, eventRows, topic.end()),
          bodies < topic.end() || eventRows < forgotten);
    }
    SortedSet<Long> ids =
        topics.stream().map(RemovedRange::topicId).collect(Collectors.toCollection(TreeSet::new));
    Set<Long> locked = Set.copyOf(COUNTERS.lock(entities, ids, false));
    List<Progress> progress = new ArrayList<>();
    reached.forEach(
        (topic, hasMore) -> {
          boolean isFree = locked.contains(topic.topicId());
          if (isFree) {
            save(topic);
          }
          progress.add(new Progress(topic, hasMore, isFree));
        });
    return progress;
  }

  /** Returns the position up to which the ids of removed events may be used again. */
  private long forgottenEnd(RemovedRange topic) {
    Instant until = forgottenUntil();
    return topic.deleted()
        ? topic.end()
        : events
            .first(
                topic.topicId(),
                topic.eventsFrom(),
                topic.end(),
                event -> event.publishedAt().isAfter(until))
            .map(EventTotals::position)
            .filter(position -> position < topic.end())
            .orElse(topic.end());
  }

  /** Deletes rows before {@code end}. Returns the first position that it has not handled. */
  private long delete(String table, long topicId, long from, long end, int limit) {
    if (from >= end) {
      return from;
    }
    List<Long> deleted =
        new SqlStatement(DELETE.formatted(table))
            .list(entities, ResultRow::number, topicId, from, end, limit);
    return deleted.size() < limit ? end : deleted.get(limit - 1) + 1;
  }

  /**
   * Returns topics with rows of latest events that were deleted or have switched off {@code
   * latestPerKey}. Neither can be undone.
   */
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public List<Long> withUnusedLatest(int limit) {
    return UNUSED_LATEST.list(entities, ResultRow::number, limit);
  }

  /** Deletes up to {@code limit} latest events. Returns how many there were. */
  public int deleteLatest(long topicId, int limit) {
    return DELETE_LATEST.execute(entities, topicId, limit);
  }

  /**
   * Stores how far the rows are deleted. If a deleted topic has no more rows, deletes its counters.
   */
  public void save(RemovedRange topic) {
    if (topic.deleted() && topic.eventsFrom() == topic.end()) {
      DELETE_COUNTERS.execute(entities, topic.topicId(), topic.topicId());
    } else {
      SAVE.execute(entities, topic.bodiesFrom(), topic.eventsFrom(), topic.topicId());
    }
  }

  private Instant forgottenUntil() {
    return expiryClock.deletionTime().minus(config.idMaxAge());
  }
}

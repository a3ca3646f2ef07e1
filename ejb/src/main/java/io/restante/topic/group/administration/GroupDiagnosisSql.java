package io.restante.topic.group.administration;

import io.restante.topic.group.store.DeliveryWindow;
import io.restante.topic.group.store.GroupStore;

/**
 * SQL expressions that compute the findings of {@link GroupDiagnosis} for all groups of a domain.
 * The aliases are those of {@link #TABLES}.
 */
final class GroupDiagnosisSql {
  static final String TABLES =
      "topic r FORCE INDEX (topic_name) JOIN topic_counter c ON c.topic_id = r.id"
          + " JOIN topic_group g ON g.topic_id = r.id JOIN topic_progress p ON p.group_id = g.id";

  /** The part of the resource after {@code topics/}. */
  static final String NAME = "CONCAT(r.name, '/groups/', g.name)";

  /**
   * The number of events that a group has not examined. Only after a restore, a position may have
   * no event. The search for the one before it is slow, so it comes last.
   */
  private static final String UNEXAMINED =
      """
      (c.total_events - IF(p.issued < c.first_position, c.removed_events, COALESCE(
        (SELECT e.total_events FROM topic_event e
          WHERE e.topic_id = p.topic_id AND e.position = p.issued),
        (SELECT e.total_events FROM topic_event e FORCE INDEX (PRIMARY)
          WHERE e.topic_id = p.topic_id AND e.position BETWEEN c.first_position AND p.issued
          ORDER BY e.topic_id DESC, e.position DESC LIMIT 1),
        c.removed_events)))""";

  static final String LAG =
      "(p.unfinished + "
          + UNEXAMINED
          + " + COALESCE((SELECT SUM(b.passed_over) FROM topic_busy_key b WHERE b.group_id = p.group_id), 0))";

  /** {@link DeliveryWindow#room} is positive. */
  private static final String HAS_ROOM =
      "(p.oldest_number = 0 OR g.max_window > GREATEST(p.occupied, p.delivered - p.oldest_number + 1))";

  /** Why a group is idle, or NULL if the reason needs no operator. */
  static final String STUCK =
      """
      (CASE WHEN p.inconsistent_since IS NOT NULL OR c.inconsistent_since IS NOT NULL THEN NULL
        WHEN %1$s + 1 < c.first_position THEN 'HISTORY_LOST'
        WHEN r.paused THEN NULL
        WHEN p.pause IS NOT NULL THEN IF(p.pause = 'DEAD_LETTER', 'ATTEMPTS_EXHAUSTED', NULL)
        WHEN %2$s AND p.received_at > clock.now - INTERVAL %4$d SECOND THEN NULL
        WHEN %2$s AND %3$s > 0 OR EXISTS (SELECT 1 FROM topic_delivery d
            WHERE d.group_id = p.group_id AND d.due_at <= clock.now)
          THEN IF(p.received_at > clock.now - INTERVAL %4$d SECOND, NULL, 'NO_CONSUMER')
        WHEN NOT %2$s THEN 'WINDOW_FULL' END)"""
          .formatted(
              GroupStore.NEEDS_AFTER,
              HAS_ROOM,
              UNEXAMINED,
              GroupDiagnosis.CONSUMER_TIMEOUT.toSeconds());

  /** When the oldest event that a group needs was published, or NULL if it needs none. */
  static final String NEEDED_SINCE =
      """
      (SELECT e.published_at FROM topic_event e WHERE e.topic_id = p.topic_id
        AND e.position = %s + 1 AND e.position >= c.first_position)"""
          .formatted(GroupStore.NEEDS_AFTER);

  private GroupDiagnosisSql() {}
}

package io.restante.queue.administration;

/**
 * SQL expressions for the age of a queue's backlog: how long its next message has waited. The
 * counters have the alias c.
 */
final class BacklogAgeSql {
  /** Whether a queue with the counters {@code c} may have a ready message. */
  static final String HAS_READY =
      "(c.stored_messages > c.in_flight_messages + c.dead_letter_messages"
          + " AND NOT (c.counted_stamp <=> c.stamp AND c.ready_messages = 0))";

  /**
   * The age is that of {@link QueueBacklogs#oldestSeconds}: of the first message in each order in
   * which messages are leased. In the order of arrival, this is usually the message at {@code
   * next_unread}. Otherwise, and with strict order or subqueues, a search begins at the first
   * unfinished message, because MariaDB uses no range with a bound from an outer query. {@code ?1}
   * is the present time.
   */
  static final String SECONDS =
      """
      IF(%s, NULLIF(GREATEST(
        COALESCE((SELECT GREATEST(0, TIMESTAMPDIFF(SECOND, m.state_time, ?1))
          FROM queue_place p FORCE INDEX (PRIMARY)
            STRAIGHT_JOIN queue_message m FORCE INDEX (PRIMARY)
            ON m.queue_id = p.queue_id AND m.sequence = p.sequence
          WHERE p.queue_id = c.queue_id AND p.state = 1
          ORDER BY p.queue_id, p.state, p.place LIMIT 1), -1),
        COALESCE((SELECT GREATEST(0, TIMESTAMPDIFF(SECOND, m.state_time, ?1))
          FROM queue_message m FORCE INDEX (PRIMARY)
          WHERE m.queue_id = c.queue_id AND m.sequence = c.next_unread
            AND m.state = 1 AND m.place = m.sequence AND m.key_place IS NULL AND c.turns IS NULL),
          IF(c.next_unread < c.next_sequence OR c.turns IS NOT NULL
              OR (SELECT q.ordering FROM queue q WHERE q.id = c.queue_id) <> 'COMPETING',
            (SELECT GREATEST(0, TIMESTAMPDIFF(SECOND, m.state_time, ?1))
              FROM queue_body b FORCE INDEX (PRIMARY)
                STRAIGHT_JOIN queue_message m FORCE INDEX (PRIMARY)
                ON m.queue_id = b.queue_id AND m.sequence = b.sequence
              WHERE b.queue_id = c.queue_id AND m.state = 1
                AND (m.place = m.sequence OR m.key_place IS NOT NULL OR m.priority IS NOT NULL)
              ORDER BY b.queue_id, b.sequence LIMIT 1), NULL), -1)), -1), NULL)"""
          .formatted(HAS_READY);

  private BacklogAgeSql() {}
}

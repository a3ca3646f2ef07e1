package io.restante.platform.format1;

import java.sql.SQLException;
import java.util.List;

/** Converts the messages, counters and receipts of queues to format 2. Bodies stay as they are. */
record QueueConverter(BatchConverter batches) {

  /**
   * States: 0 SCHEDULED, 1 READY, 2 LEASED. Format 1 did not store producers, so the content hash
   * is zeros, which no message matches.
   */
  private static final String MESSAGES =
      """
      INSERT INTO queue_message (queue_id, sequence, message_id, content_hash, body_bytes,
          enqueued_at, state, state_version, generation, attempts, fence, holder, state_time, place,
          ordering_key, key_place, expires_at, reason)
        SELECT queue_id, sequence, message_id, '', body_bytes, enqueued_at, state, state_version,
          generation, attempts, fence, COALESCE(holder, '00000000-0000-0000-0000-000000000000'),
          CASE state WHEN 0 THEN not_before WHEN 2 THEN lease_until
            ELSE COALESCE(finished_at, enqueued_at) END,
          COALESCE(parked_sequence, ready_sequence), ordering_key,
          IF(ordering_key IS NULL, NULL, COALESCE(order_sequence, sequence)), expires_at, reason
        FROM format_1_message t FORCE INDEX (PRIMARY) WHERE %s
      """;

  private static final String PLACES =
      """
      INSERT INTO queue_place (queue_id, state, place, sequence)
        SELECT queue_id, state, COALESCE(parked_sequence, deliverable_sequence), sequence
        FROM format_1_message t FORCE INDEX (PRIMARY)
        WHERE %s AND COALESCE(parked_sequence, deliverable_sequence) IS NOT NULL
      """;

  private static final String ORDER =
      """
      INSERT INTO queue_order (queue_id, ordering_key, place, sequence)
        SELECT queue_id, ordering_key, order_sequence, sequence
        FROM format_1_message t FORCE INDEX (PRIMARY) WHERE %s AND order_sequence IS NOT NULL
      """;

  private static final String TIMERS =
      """
      INSERT INTO queue_timer (queue_id, due_at, first_sequence, last_sequence)
        SELECT queue_id, due_at, sequence, sequence
        FROM format_1_message t FORCE INDEX (PRIMARY) WHERE %s AND due_at IS NOT NULL
      """;

  private static final String LEASES =
      """
      INSERT INTO format_1_lease (queue_id, sequence, lease_version, fence)
        SELECT queue_id, sequence, lease_version, fence
        FROM format_1_message t FORCE INDEX (PRIMARY) WHERE %s AND state = 2
      """;

  /**
   * One sequence replaces the three of format 1. No old message counts as unread, because each
   * ready one has a place.
   */
  private static final String COUNTERS =
      """
      INSERT INTO queue_counter (queue_id, stamp, stored_messages, stored_bytes, in_flight_messages,
          in_flight_bytes, dead_letter_messages, dead_letter_bytes, next_sequence, next_fence,
          arrivals, next_unread, first_ready, first_timer, first_retained, retained_since,
          inconsistent_since)
        SELECT queue_id, FLOOR(RAND() * 1e18), stored_messages, stored_bytes, in_flight_messages,
          in_flight_bytes, dead_letter_messages, dead_letter_bytes,
          GREATEST(next_sequence, next_ready_sequence, next_parked_sequence), next_fence, 0,
          GREATEST(next_sequence, next_ready_sequence, next_parked_sequence),
          (SELECT MIN(place) FROM queue_place p WHERE p.queue_id = t.queue_id AND p.state = 1),
          (SELECT MIN(due_at) FROM queue_timer d WHERE d.queue_id = t.queue_id), 1,
          (SELECT MIN(enqueued_at) FROM queue_message m WHERE m.queue_id = t.queue_id), drifted_at
        FROM format_1_counter t WHERE %s
      """;

  /** Replaces each lease version by its fence, or by 0 if the lease has ended. */
  private static final String RECEIPTS =
      """
      UPDATE queue_receipt t SET deliveries = (
        SELECT JSON_ARRAYAGG(JSON_ARRAY(d.sequence, COALESCE(l.fence, 0)) ORDER BY d.n)
        FROM JSON_TABLE(t.deliveries, '$[*]' COLUMNS (
          n FOR ORDINALITY, sequence BIGINT PATH '$[0]', version BIGINT PATH '$[1]')) d
        LEFT JOIN format_1_lease l
          ON l.queue_id = t.queue_id AND l.sequence = d.sequence AND l.lease_version = d.version)
      WHERE %s
      """;

  /** Converts the messages first, because the other statements read their results. */
  void convert() throws SQLException {
    batches.convert(
        "format_1_message",
        List.of("queue_id", "sequence"),
        batches.statements(MESSAGES, PLACES, ORDER, TIMERS, LEASES));
    batches.convert("format_1_counter", List.of("queue_id"), batches.statements(COUNTERS));
    batches.convert(
        "queue_receipt",
        List.of("queue_id", "principal_id", "request_id"),
        batches.statements(RECEIPTS));
  }
}

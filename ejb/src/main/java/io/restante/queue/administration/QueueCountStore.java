package io.restante.queue.administration;

import io.restante.engine.consistency.CountStore;
import io.restante.engine.prepared.LeasePin;
import io.restante.engine.resource.ResourceKind;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import io.restante.queue.QueueAddress;
import io.restante.queue.QueueCounters;
import io.restante.queue.intake.IntakeGateStore;
import io.restante.queue.message.MessageStatus;
import io.restante.queue.replace.LastValueStore;
import io.restante.queue.store.QueueEntry;
import io.restante.queue.store.QueueStore;
import io.restante.queue.subqueue.SubqueueBulkStore;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The comparison of the counters in table {@code queue_counter} with the rows of {@code
 * queue_message} and {@code queue_body}. It reads all these rows by their primary keys.
 */
@ApplicationScoped
class QueueCountStore extends CountStore<QueueTotals> {

  /** The messages that later ones with the same ordering key wait for. */
  private static final String BLOCKING =
      "x.ordering_key IS NOT NULL AND (x.state IN (1, 2) OR x.state = 0 AND x.key_place <> "
          + MessageStatus.OUTSIDE_GROUP
          + " OR x.state IN (4, 7) AND r.parked_head = 'BLOCK'"
          + " AND NOT (x.reason <=> 'EXPIRED' AND x.holder = '%s'))"
              .formatted(MessageStatus.EXPIRY);

  private static final String DUE =
      "CASE x.state WHEN 0 THEN LEAST(x.state_time, COALESCE(x.expires_at, x.state_time))"
          + " WHEN 1 THEN x.expires_at WHEN 2 THEN NULLIF(x.state_time, "
          + LeasePin.END_IN_SQL
          + ") END";

  /** No finish and no abort would end such a pin. */
  private static final String ORPHAN_PIN =
      "x.state = 2 AND x.state_time = "
          + LeasePin.END_IN_SQL
          + " AND "
          + LeasePin.isOrphan(ResourceKind.QUEUE, "x.sequence");

  /**
   * Selects the first message of each ordering key. A message without a key joins no row of it, so
   * {@code x.key_place <=> h.first} holds for that message too.
   */
  private static final String HEADS =
      "(SELECT x.ordering_key, MIN(x.key_place) AS first FROM queue_message x"
          + " JOIN queue r ON r.id = x.queue_id WHERE x.queue_id = ?1 AND "
          + BLOCKING
          + " GROUP BY x.ordering_key) h";

  /**
   * Compares each message with the rows by which searches find it, and with the places where
   * searches begin.
   */
  private static final String MISPLACED =
      """
      (SELECT COALESCE(SUM(
          (x.state = 4 OR x.state = 1 AND x.priority IS NULL AND IF(x.ordering_key IS NULL,
            x.place <> x.sequence OR x.sequence < k.next_unread
              OR r.has_message_groups AND p.sequence IS NOT NULL, x.key_place <=> h.first))
            <> (p.sequence IS NOT NULL)
          OR (x.state = 1 AND x.priority IS NOT NULL
            AND (r.ordering = 'COMPETING' OR x.key_place <=> h.first)) <> (u.sequence IS NOT NULL)
          OR x.state = 1 AND p.sequence IS NOT NULL AND COALESCE(x.place < k.first_ready, TRUE)
          OR (%1$s) <> (o.sequence IS NOT NULL) OR %5$s
          OR (%2$s) IS NOT NULL AND (COALESCE((%2$s) < k.first_timer, TRUE) OR NOT EXISTS (
            SELECT 1 FROM queue_timer t WHERE t.queue_id = x.queue_id AND t.due_at = (%2$s)
              AND t.first_sequence <= x.sequence AND t.last_sequence >= x.sequence))), 0)
        + (SELECT COUNT(*) FROM queue_place p WHERE p.queue_id = ?1)
        - COUNT(p.sequence)
        + (SELECT COUNT(*) FROM subqueue_place u WHERE u.queue_id = ?1)
        - COUNT(u.sequence) + %4$s AS misplaced
        FROM queue_message x JOIN queue r ON r.id = x.queue_id
          JOIN queue_counter k ON k.queue_id = x.queue_id
          LEFT JOIN %3$s ON h.ordering_key = x.ordering_key
          LEFT JOIN queue_place p ON p.queue_id = x.queue_id AND p.state = x.state
            AND p.place = x.place AND p.sequence = x.sequence
          LEFT JOIN subqueue_place u ON u.queue_id = x.queue_id AND u.priority = x.priority
            AND u.fairness_key = COALESCE(x.fairness_key, '') AND u.place = x.place
            AND u.sequence = x.sequence
          LEFT JOIN queue_order o ON o.queue_id = x.queue_id AND o.ordering_key = x.ordering_key
            AND o.place = x.key_place AND o.sequence = x.sequence
        WHERE x.queue_id = ?1) p
      """
          .formatted(
              BLOCKING,
              DUE,
              HEADS,
              SubqueueBulkStore.FAULTS
                  + " + "
                  + IntakeGateStore.FAULTS
                  + " + "
                  + LastValueStore.FAULTS,
              ORPHAN_PIN);

  private static final SqlStatement COUNT =
      SqlStatement.numbered(
          """
          SELECT d.name AS domain, q.name, c.inconsistent_since, c.stored_messages, c.stored_bytes,
            c.in_flight_messages, c.in_flight_bytes, c.dead_letter_messages, c.dead_letter_bytes,
            c.next_sequence, c.next_fence,
            m.stored, m.bytes, m.leased, m.leased_bytes, m.parked, m.parked_bytes,
            m.sequence + 1, m.fence + 1,
            p.misplaced, m.left_bodies + b.orphans, m.missing, m.messages + b.bodies
            FROM queue_counter c JOIN queue q ON q.id = c.queue_id JOIN domain d ON d.id = q.domain_id,
              (SELECT COUNT(*) AS messages,
                  COALESCE(SUM(x.state NOT IN (3, 5, 6)), 0) AS stored,
                  COALESCE(SUM(IF(x.state NOT IN (3, 5, 6), x.body_bytes, 0)), 0) AS bytes,
                  COALESCE(SUM(x.state = 2), 0) AS leased,
                  COALESCE(SUM(IF(x.state = 2, x.body_bytes, 0)), 0) AS leased_bytes,
                  COALESCE(SUM(x.state = 4), 0) AS parked,
                  COALESCE(SUM(IF(x.state = 4, x.body_bytes, 0)), 0) AS parked_bytes,
                  COALESCE(MAX(GREATEST(x.sequence, x.place, COALESCE(x.key_place, 0))), 0) AS sequence,
                  COALESCE(MAX(x.fence), 0) AS fence,
                  COALESCE(SUM(x.state IN (3, 5, 6) AND y.sequence IS NOT NULL), 0) AS left_bodies,
                  COALESCE(SUM(x.state NOT IN (3, 5, 6) AND y.sequence IS NULL), 0) AS missing
                FROM queue_message x
                  LEFT JOIN queue_body y ON y.queue_id = x.queue_id AND y.sequence = x.sequence
                WHERE x.queue_id = ?1) m,
              (SELECT COUNT(*) AS bodies, COALESCE(SUM(x.sequence IS NULL), 0) AS orphans
                FROM queue_body y
                  LEFT JOIN queue_message x ON x.queue_id = y.queue_id AND x.sequence = y.sequence
                WHERE y.queue_id = ?1) b,
              %s
            WHERE c.queue_id = ?1
          """
              .formatted(MISPLACED));

  private static final String DELETE_LEFT_BODIES =
      """
      DELETE y FROM queue_body y
          LEFT JOIN queue_message x ON x.queue_id = y.queue_id AND x.sequence = y.sequence
        WHERE y.queue_id = ?1 AND (x.sequence IS NULL OR x.state IN (3, 5, 6))
      """;

  /** Rebuilds the rows by which searches find messages. Each message gets its own. */
  private static final List<String> REBUILD =
      List.of(
          DELETE_LEFT_BODIES,
          "UPDATE queue_message x SET x.state_time = x.enqueued_at WHERE x.queue_id = ?1 AND "
              + ORPHAN_PIN,
          // A build without messageGroups makes a delayed message ready outside its group.
          "UPDATE queue_message SET key_place = place WHERE queue_id = ?1 AND state IN (1, 2) AND key_place = "
              + MessageStatus.OUTSIDE_GROUP,
          "DELETE FROM queue_place WHERE queue_id = ?1",
          "DELETE FROM subqueue_place WHERE queue_id = ?1",
          "DELETE FROM queue_order WHERE queue_id = ?1",
          "DELETE FROM queue_timer WHERE queue_id = ?1",
          """
          INSERT INTO queue_place (queue_id, state, place, sequence)
            SELECT x.queue_id, x.state, x.place, x.sequence
              FROM queue_message x JOIN queue r ON r.id = x.queue_id
              LEFT JOIN %s ON h.ordering_key = x.ordering_key
              WHERE x.queue_id = ?1 AND (x.state = 4
                OR x.state = 1 AND x.priority IS NULL
                  AND (r.ordering = 'COMPETING' OR x.key_place <=> h.first))
          """
              .formatted(HEADS),
          """
          INSERT INTO subqueue_place (queue_id, fairness_key, priority, place, sequence)
            SELECT x.queue_id, COALESCE(x.fairness_key, ''), x.priority, x.place, x.sequence
              FROM queue_message x JOIN queue r ON r.id = x.queue_id
              LEFT JOIN %s ON h.ordering_key = x.ordering_key
              WHERE x.queue_id = ?1 AND x.state = 1 AND x.priority IS NOT NULL
                AND (r.ordering = 'COMPETING' OR x.key_place <=> h.first)
          """
              .formatted(HEADS),
          """
          INSERT INTO queue_order (queue_id, ordering_key, place, sequence)
            SELECT x.queue_id, x.ordering_key, x.key_place, x.sequence
              FROM queue_message x JOIN queue r ON r.id = x.queue_id
              WHERE x.queue_id = ?1 AND %s
          """
              .formatted(BLOCKING),
          """
          INSERT INTO queue_timer (queue_id, due_at, first_sequence, last_sequence)
            SELECT x.queue_id, %1$s, x.sequence, x.sequence FROM queue_message x
              WHERE x.queue_id = ?1 AND (%1$s) IS NOT NULL
          """
              .formatted(DUE));

  private static final SqlStatement REPAIR =
      SqlStatement.numbered(
          """
          UPDATE queue_counter SET stored_messages = ?2, stored_bytes = ?3,
              in_flight_messages = ?4, in_flight_bytes = ?5,
              dead_letter_messages = ?6, dead_letter_bytes = ?7,
              next_sequence = ?8, next_fence = ?9, next_unread = ?8,
              first_ready = (SELECT MIN(p.place) FROM queue_place p
                WHERE p.queue_id = ?1 AND p.state = 1),
              first_timer = (SELECT MIN(t.due_at) FROM queue_timer t WHERE t.queue_id = ?1),
              first_retained = 1,
              retained_since = (SELECT MIN(x.enqueued_at) FROM queue_message x WHERE x.queue_id = ?1),
              inconsistent_since = NULL, counted_stamp = NULL
            WHERE queue_id = ?1
          """);

  private static final SqlStatement RENEW_STAMP =
      new SqlStatement("UPDATE queue_counter SET " + QueueStore.NEW_STAMP + " WHERE queue_id = ?");

  private static final SqlStatement SKIP =
      SqlStatement.numbered(
          "UPDATE queue_counter SET next_sequence = next_sequence + ?1, next_fence = next_fence + ?1, "
              + QueueStore.NEW_STAMP);

  private static final SqlStatement NEW_INCARNATIONS =
      new SqlStatement("UPDATE queue SET incarnation = UUID()");

  @Inject private QueueStore store;
  @Inject private SubqueueBulkStore subqueues;
  @Inject private BacklogStore backlogs;
  @Inject private IntakeGateStore gates;
  @Inject private LastValueStore replaceable;

  @Override
  protected Tables tables() {
    return new Tables(ResourceKind.QUEUE, "queue r", "r.id", "queue_counter", "queue_id", COUNT);
  }

  @Override
  public Optional<Long> find(String domain, String name) {
    return store.find(new QueueAddress(domain, name)).map(QueueEntry::id);
  }

  @Override
  public boolean lock(long id) {
    return store.lockToChange(id).isPresent();
  }

  @Override
  public void mark(long id, Instant now) {
    super.mark(id, now);
    RENEW_STAMP.execute(entities, id);
  }

  /** Rebuilds the rows by which messages are found, deletes left bodies, and sets the counters. */
  @Override
  public void repair(long id, QueueTotals totals) {
    REBUILD.forEach(sql -> SqlStatement.numbered(sql).execute(entities, id));
    QueueCounters counters = totals.counters();
    REPAIR.execute(
        entities,
        id,
        counters.storedMessages(),
        counters.storedBytes(),
        counters.inFlightMessages(),
        counters.inFlightBytes(),
        counters.deadLetterMessages(),
        counters.deadLetterBytes(),
        totals.nextSequence(),
        totals.nextFence());
    subqueues.rebuild(id);
    gates.repair(id);
    replaceable.rebuild(id);
    store.notifyConsumers(id);
    backlogs.count(id);
  }

  @Override
  public int skipSequences(long skipped) {
    gates.renewAll();
    int queues = SKIP.execute(entities, skipped);
    NEW_INCARNATIONS.execute(entities);
    return queues;
  }

  @Override
  protected QueueTotals totals(ResultRow row) throws SQLException {
    QueueCounters counters =
        new QueueCounters(
            row.number(), row.number(), row.number(), row.number(), row.number(), row.number());
    return new QueueTotals(counters, row.number(), row.number());
  }
}

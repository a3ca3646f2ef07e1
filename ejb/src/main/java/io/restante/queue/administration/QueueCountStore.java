package io.restante.queue.administration;

import io.restante.consistency.Comparison;
import io.restante.consistency.CountedResources;
import io.restante.queue.QueueAddress;
import io.restante.queue.QueueCounters;
import io.restante.queue.store.QueueEntry;
import io.restante.queue.store.QueueStore;
import io.restante.resource.NameRange;
import io.restante.resource.ResourceKind;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The comparison of the counters in table {@code queue_counter} with the rows of {@code
 * queue_message} and {@code queue_body}.
 *
 * <p>One statement compares a queue. It sees one moment, so counters and rows match although
 * nothing is locked. It reads all these rows of the queue by their primary keys. To mark or repair
 * a queue, a transaction needs the lock of its counters.
 */
@ApplicationScoped
class QueueCountStore implements CountedResources<QueueTotals> {
  private static final String IDS =
      """
      SELECT q.id FROM queue q JOIN domain d ON d.id = q.domain_id
        WHERE q.id > :after AND q.name >= :lowest AND q.name < :end
          AND (:domain IS NULL OR d.name = :domain)
        ORDER BY q.id LIMIT :limit
      """;

  /** The messages that later ones with the same ordering key wait for. */
  private static final String BLOCKING =
      "x.ordering_key IS NOT NULL AND (x.state IN (0, 1, 2)"
          + " OR x.state IN (4, 7) AND r.parked_head = 'BLOCK')";

  private static final String DUE =
      "CASE x.state WHEN 0 THEN LEAST(x.state_time, COALESCE(x.expires_at, x.state_time))"
          + " WHEN 1 THEN x.expires_at WHEN 2 THEN x.state_time END";

  /** Selects the first message of each ordering key. */
  private static final String HEADS =
      "(SELECT x.ordering_key, MIN(x.key_place) AS first FROM queue_message x"
          + " JOIN queue r ON r.id = x.queue_id WHERE x.queue_id = :id AND "
          + BLOCKING
          + " GROUP BY x.ordering_key) h";

  /**
   * Compares each message with the rows by which searches find it, and with the places where
   * searches begin.
   */
  private static final String MISPLACED =
      """
      (SELECT COALESCE(SUM(
          (x.state = 4 OR x.state = 1 AND IF(r.ordering = 'COMPETING',
            x.place <> x.sequence OR x.sequence < k.next_unread, x.key_place <=> h.first))
            <> (p.sequence IS NOT NULL)
          OR x.state = 1 AND p.sequence IS NOT NULL AND COALESCE(x.place < k.first_ready, TRUE)
          OR (%1$s) <> (o.sequence IS NOT NULL)
          OR (%2$s) IS NOT NULL AND (COALESCE((%2$s) < k.first_timer, TRUE) OR NOT EXISTS (
            SELECT 1 FROM queue_timer t WHERE t.queue_id = x.queue_id AND t.due_at = (%2$s)
              AND t.first_sequence <= x.sequence AND t.last_sequence >= x.sequence))), 0)
        + (SELECT COUNT(*) FROM queue_place p WHERE p.queue_id = :id)
        - COUNT(p.sequence) AS misplaced
        FROM queue_message x JOIN queue r ON r.id = x.queue_id
          JOIN queue_counter k ON k.queue_id = x.queue_id
          LEFT JOIN %3$s ON h.ordering_key = x.ordering_key
          LEFT JOIN queue_place p ON p.queue_id = x.queue_id AND p.state = x.state
            AND p.place = x.place AND p.sequence = x.sequence
          LEFT JOIN queue_order o ON o.queue_id = x.queue_id AND o.ordering_key = x.ordering_key
            AND o.place = x.key_place AND o.sequence = x.sequence
        WHERE x.queue_id = :id) p
      """
          .formatted(BLOCKING, DUE, HEADS);

  private static final String COUNT =
      """
      SELECT d.name AS domain, q.name, c.inconsistent_since, c.stored_messages, c.stored_bytes,
        c.in_flight_messages, c.in_flight_bytes, c.dead_letter_messages, c.dead_letter_bytes,
        c.next_sequence, c.next_fence,
        m.stored, m.bytes, m.leased, m.leased_bytes, m.parked, m.parked_bytes,
        m.sequence + 1, m.fence + 1,
        m.left_bodies + b.orphans, m.missing, p.misplaced, m.messages + b.bodies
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
            WHERE x.queue_id = :id) m,
          (SELECT COUNT(*) AS bodies, COALESCE(SUM(x.sequence IS NULL), 0) AS orphans
            FROM queue_body y
              LEFT JOIN queue_message x ON x.queue_id = y.queue_id AND x.sequence = y.sequence
            WHERE y.queue_id = :id) b,
          %s
        WHERE c.queue_id = :id
      """
          .formatted(MISPLACED);

  private static final String DELETE_LEFT_BODIES =
      """
      DELETE y FROM queue_body y
          LEFT JOIN queue_message x ON x.queue_id = y.queue_id AND x.sequence = y.sequence
        WHERE y.queue_id = :id AND (x.sequence IS NULL OR x.state IN (3, 5, 6))
      """;

  /** Rebuilds the rows by which searches find messages. Each message gets its own. */
  private static final List<String> REBUILD =
      List.of(
          DELETE_LEFT_BODIES,
          "DELETE FROM queue_place WHERE queue_id = :id",
          "DELETE FROM queue_order WHERE queue_id = :id",
          "DELETE FROM queue_timer WHERE queue_id = :id",
          """
          INSERT INTO queue_place (queue_id, state, place, sequence)
            SELECT x.queue_id, x.state, x.place, x.sequence
              FROM queue_message x JOIN queue r ON r.id = x.queue_id
              LEFT JOIN %s ON h.ordering_key = x.ordering_key
              WHERE x.queue_id = :id AND (x.state = 4
                OR x.state = 1 AND (r.ordering = 'COMPETING' OR x.key_place <=> h.first))
          """
              .formatted(HEADS),
          """
          INSERT INTO queue_order (queue_id, ordering_key, place, sequence)
            SELECT x.queue_id, x.ordering_key, x.key_place, x.sequence
              FROM queue_message x JOIN queue r ON r.id = x.queue_id
              WHERE x.queue_id = :id AND %s
          """
              .formatted(BLOCKING),
          """
          INSERT INTO queue_timer (queue_id, due_at, first_sequence, last_sequence)
            SELECT x.queue_id, %1$s, x.sequence, x.sequence FROM queue_message x
              WHERE x.queue_id = :id AND (%1$s) IS NOT NULL
          """
              .formatted(DUE));

  private static final String REPAIR =
      """
      UPDATE queue_counter SET stored_messages = :stored, stored_bytes = :bytes,
          in_flight_messages = :leased, in_flight_bytes = :leasedBytes,
          dead_letter_messages = :parked, dead_letter_bytes = :parkedBytes,
          next_sequence = :sequence, next_fence = :fence, next_unread = :sequence,
          first_ready = (SELECT MIN(p.place) FROM queue_place p
            WHERE p.queue_id = :id AND p.state = 1),
          first_timer = (SELECT MIN(t.due_at) FROM queue_timer t WHERE t.queue_id = :id),
          first_retained = 1,
          retained_since = (SELECT MIN(x.enqueued_at) FROM queue_message x WHERE x.queue_id = :id),
          inconsistent_since = NULL, counted_stamp = NULL
        WHERE queue_id = :id
      """;

  @PersistenceContext private EntityManager entities;
  @Inject private QueueStore store;
  @Inject private BacklogStore backlogs;

  @Override
  public ResourceKind kind() {
    return ResourceKind.QUEUE;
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
  @SuppressWarnings("unchecked")
  public List<Long> ids(String domain, NameRange names, long after, int limit) {
    return entities
        .createNativeQuery(IDS, Long.class)
        .setParameter("after", after)
        .setParameter("lowest", names.lowest())
        .setParameter("end", names.end())
        .setParameter("domain", domain)
        .setParameter("limit", limit)
        .getResultList();
  }

  @Override
  public Optional<Comparison<QueueTotals>> compare(long id) {
    List<?> rows = entities.createNativeQuery(COUNT).setParameter("id", id).getResultList();
    return rows.stream().findFirst().map(row -> comparison((Object[]) row));
  }

  @Override
  public void mark(long id, Instant now) {
    entities
        .createNativeQuery(
            "UPDATE queue_counter SET inconsistent_since = :now, "
                + QueueStore.NEW_STAMP
                + " WHERE queue_id = :id")
        .setParameter("now", now)
        .setParameter("id", id)
        .executeUpdate();
  }

  /** Rebuilds the rows by which messages are found, deletes left bodies, and sets the counters. */
  @Override
  public void repair(long id, QueueTotals totals) {
    REBUILD.forEach(sql -> entities.createNativeQuery(sql).setParameter("id", id).executeUpdate());
    QueueCounters counters = totals.counters();
    entities
        .createNativeQuery(REPAIR)
        .setParameter("stored", counters.storedMessages())
        .setParameter("bytes", counters.storedBytes())
        .setParameter("leased", counters.inFlightMessages())
        .setParameter("leasedBytes", counters.inFlightBytes())
        .setParameter("parked", counters.deadLetterMessages())
        .setParameter("parkedBytes", counters.deadLetterBytes())
        .setParameter("sequence", totals.nextSequence())
        .setParameter("fence", totals.nextFence())
        .setParameter("id", id)
        .executeUpdate();
    store.notifyConsumers(id);
    backlogs.count(id);
  }

  @Override
  public int skipSequences(long skipped) {
    int queues =
        entities
            .createNativeQuery(
                "UPDATE queue_counter SET next_sequence = next_sequence + :skipped,"
                    + " next_fence = next_fence + :skipped, "
                    + QueueStore.NEW_STAMP)
            .setParameter("skipped", skipped)
            .executeUpdate();
    entities.createNativeQuery("UPDATE queue SET incarnation = UUID()").executeUpdate();
    return queues;
  }

  @Override
  public long countMarked() {
    return ((Number)
            entities
                .createNativeQuery(
                    "SELECT COUNT(*) FROM queue_counter c WHERE c.inconsistent_since IS NOT NULL")
                .getSingleResult())
        .longValue();
  }

  private static Comparison<QueueTotals> comparison(Object[] row) {
    return new Comparison<>(
        (String) row[0],
        (String) row[1],
        row[2] == null ? null : ((Timestamp) row[2]).toInstant(),
        totals(row, 3),
        totals(row, 11),
        number(row[21]),
        number(row[19]),
        number(row[20]),
        number(row[22]));
  }

  private static QueueTotals totals(Object[] row, int from) {
    return new QueueTotals(
        new QueueCounters(
            number(row[from]),
            number(row[from + 1]),
            number(row[from + 2]),
            number(row[from + 3]),
            number(row[from + 4]),
            number(row[from + 5])),
        number(row[from + 6]),
        number(row[from + 7]));
  }

  private static long number(Object value) {
    return ((Number) value).longValue();
  }
}

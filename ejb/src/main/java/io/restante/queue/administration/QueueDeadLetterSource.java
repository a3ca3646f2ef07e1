package io.restante.queue.administration;

import io.restante.access.Capability;
import io.restante.monitoring.deadletter.DeadLetterResourceQuery;
import io.restante.monitoring.deadletter.DeadLetterSource;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.util.List;
import java.util.Optional;

/** Supplies the queries by which the dead letters of queues are counted by reason. */
@ApplicationScoped
class QueueDeadLetterSource implements DeadLetterSource {
  /** No index has pending dead letters, so a search examines the oldest unfinished messages. */
  private static final int MAX_EXAMINED = 100_000;

  private static final String PENDING =
      "SELECT m.reason, m.enqueued_at AS sent_at FROM (SELECT b.queue_id, b.sequence"
          + " FROM queue_body b FORCE INDEX (PRIMARY) WHERE b.queue_id = ? ORDER BY b.sequence LIMIT "
          + MAX_EXAMINED
          + ") w STRAIGHT_JOIN queue_message m FORCE INDEX (PRIMARY)"
          + " ON m.queue_id = w.queue_id AND m.sequence = w.sequence WHERE m.state = 7";

  private static final SqlStatement STORED_IF_PENDING =
      new SqlStatement(
          "SELECT c.stored_messages FROM queue_counter c WHERE c.queue_id = ? AND "
              + QueueDescription.PENDING
              + " > 0");

  @PersistenceContext private EntityManager entities;

  @Override
  public String collection() {
    return "queues";
  }

  @Override
  public Capability reader() {
    return Capability.DEADLETTER_READ;
  }

  @Override
  public List<RankedResource> resources(DeadLetterResourceQuery search) {
    return search.byCounter(
        entities, QueueDescription.TABLES, "r.id", "r.name", QueueDescription.DEAD_AND_PENDING);
  }

  @Override
  public String newest() {
    return "SELECT m.reason, m.enqueued_at AS sent_at FROM queue_place p FORCE INDEX (PRIMARY)"
        + " STRAIGHT_JOIN queue_message m FORCE INDEX (PRIMARY)"
        + " ON m.queue_id = p.queue_id AND m.sequence = p.sequence"
        + " WHERE p.queue_id = ? AND p.state = 4 ORDER BY p.place DESC";
  }

  @Override
  public Optional<PendingSearch> pending(RankedResource queue) {
    return STORED_IF_PENDING.list(entities, ResultRow::number, queue.key().toArray()).stream()
        .findFirst()
        .map(stored -> new PendingSearch(PENDING, Math.min(stored, MAX_EXAMINED)));
  }
}

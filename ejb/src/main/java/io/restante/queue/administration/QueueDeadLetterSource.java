package io.restante.queue.administration;

import io.restante.access.Capability;
import io.restante.monitoring.deadletter.DeadLetterResourceQuery;
import io.restante.monitoring.deadletter.DeadLetterSource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.util.List;

/** Supplies the queries by which the dead letters of queues are counted by reason. */
@ApplicationScoped
class QueueDeadLetterSource implements DeadLetterSource {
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
        entities, QueueDescription.TABLES, "r.id", "r.name", QueueDescription.DEAD);
  }

  @Override
  public String newest() {
    return "SELECT m.reason, m.enqueued_at AS sent_at FROM queue_place p FORCE INDEX (PRIMARY)"
        + " STRAIGHT_JOIN queue_message m FORCE INDEX (PRIMARY)"
        + " ON m.queue_id = p.queue_id AND m.sequence = p.sequence"
        + " WHERE p.queue_id = ? AND p.state = 4 ORDER BY p.place DESC";
  }
}

package io.restante.queue.diagnosis;

import io.restante.monitoring.overview.Attention;
import io.restante.monitoring.overview.AttentionCondition;
import io.restante.monitoring.overview.AttentionReason;
import io.restante.monitoring.overview.OverviewBuilder;
import io.restante.monitoring.overview.OverviewPart;
import io.restante.platform.database.SqlStatement;
import io.restante.queue.MessageState;
import io.restante.queue.administration.QueueDescription;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;

/**
 * Reports to the overview the queues in which a dead letter blocks later messages with its ordering
 * key.
 */
@ApplicationScoped
class BlockedKeyFindings implements OverviewPart {
  private static final AttentionCondition MAY_HAVE_BLOCKED_KEYS =
      AttentionCondition.of(
          AttentionReason.KEYS_BLOCKED,
          "(r.parked_head = 'BLOCK' AND c.dead_letter_messages > 0"
              + " AND c.stored_messages > c.dead_letter_messages + c.in_flight_messages)");

  /** Looks at the oldest 1,000 dead letters, so that the time of an overview has a limit. */
  private static final SqlStatement COUNT =
      new SqlStatement(
          """
          SELECT COUNT(DISTINCT m.ordering_key), MIN(m.state_time)
            FROM (SELECT queue_id, sequence FROM queue_place FORCE INDEX (PRIMARY)
                WHERE queue_id = ? AND state = ? ORDER BY queue_id, state, place LIMIT 1000) p
              STRAIGHT_JOIN queue_message m FORCE INDEX (PRIMARY)
              ON m.queue_id = p.queue_id AND m.sequence = p.sequence
            STRAIGHT_JOIN queue_order own FORCE INDEX (PRIMARY) ON own.queue_id = m.queue_id
            AND own.ordering_key = m.ordering_key AND own.place = m.key_place AND own.sequence = m.sequence
          WHERE (SELECT o.sequence FROM queue_order o FORCE INDEX (PRIMARY)
              WHERE o.queue_id = m.queue_id AND o.ordering_key = m.ordering_key
              LIMIT 1 OFFSET 1) IS NOT NULL
          """);

  @PersistenceContext private EntityManager entities;
  @Inject private QueueDescription queues;

  @Override
  public void addTo(OverviewBuilder overview) {
    for (OverviewBuilder.ResourceAttention queue :
        overview.rows(queues).where("r.ordering <> 'COMPETING'").find(MAY_HAVE_BLOCKED_KEYS)) {
      String resource = queue.entry().resource();
      COUNT
          .list(
              entities,
              row ->
                  new Attention(
                      MAY_HAVE_BLOCKED_KEYS.reason(), resource, row.number(), row.instant(), null),
              queue.id(),
              MessageState.DEAD_LETTERED.code())
          .stream()
          .filter(entry -> entry.count() > 0)
          .forEach(overview::add);
    }
  }
}

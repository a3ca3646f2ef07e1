package io.restante.delivery.report;

import io.restante.mailbox.service.ReportOutboxEvent;
import io.restante.platform.database.JsonList;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/** Reads the tables {@code queue} and {@code outbox} for reports. Takes no locks. */
@Stateless
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class ReportReader {
  private static final SqlStatement PAUSED =
      new SqlStatement(
          """
          SELECT q.id FROM JSON_TABLE(?, '$[*]' COLUMNS (id BIGINT PATH '$')) k
            STRAIGHT_JOIN queue q FORCE INDEX (PRIMARY) ON q.id = k.id WHERE q.paused
          """);

  /** An attempt that a crash has ended says nothing about the queue. */
  private static final SqlStatement BACKLOGS =
      new SqlStatement(
          """
          SELECT CAST(JSON_VALUE(o.detail, '$.%s') AS SIGNED) AS queue_id, COUNT(*),
              MIN(o.created_at), MAX(o.last_error)
            FROM outbox o FORCE INDEX (outbox_due)
            WHERE o.event_type = 'REPORT' AND o.due_at IS NOT NULL AND o.last_error <> 'NOT_HANDLED'
            GROUP BY queue_id
          """
              .formatted(ReportOutboxEvent.QUEUE_ID));

  @PersistenceContext private EntityManager entities;

  /**
   * The reports that wait for one queue after a refusal.
   *
   * @param since when the oldest of them was created
   * @param code one of the codes of their last attempts
   */
  public record Backlog(long queueId, long count, Instant since, String code) {}

  /** Returns those of the queues that are paused. */
  public Set<Long> paused(Collection<Long> queueIds) {
    return Set.copyOf(PAUSED.list(entities, ResultRow::number, JsonList.ofIds(queueIds)));
  }

  /** Returns the backlogs of all queues. Reads each unfinished report. */
  public List<Backlog> backlogs() {
    return BACKLOGS.list(
        entities, row -> new Backlog(row.number(), row.number(), row.instant(), row.text()));
  }
}

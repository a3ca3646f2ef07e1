package io.restante.engine.deadletter;

import io.restante.access.Caller;
import io.restante.engine.resource.ResourceId;
import io.restante.engine.resource.ResourceKind;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import io.restante.queue.QueueAddress;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;

/**
 * Stores dead-letter routes and their reported problems, in table {@code dead_letter_route}. Rows
 * are inserted and deleted under the lock of their source. A report locks only its row.
 */
@ApplicationScoped
public class DeadLetterRouteStore {
  private static final String ROUTES =
      "SELECT x.id, x.queue_id, x.group_id, x.of_expired, x.target, x.runs_as, x.error_detail"
          + " FROM dead_letter_route x";

  /** The difference of the counters includes the messages that wait for room to be parked. */
  private static final SqlStatement WITH_WORK =
      new SqlStatement(
          ROUTES
              + """
               FORCE INDEX (PRIMARY)
              LEFT JOIN queue_counter c ON c.queue_id = x.queue_id
              LEFT JOIN topic_progress p ON p.group_id = x.group_id
              WHERE x.id > ? AND (x.failing_since IS NOT NULL OR p.dead_letters > 0
                OR c.dead_letter_messages > 0 OR c.counted_stamp = c.stamp
                  AND c.stored_messages > c.in_flight_messages + c.ready_messages + c.scheduled_messages)
              ORDER BY x.id LIMIT ?
              """);

  private static final SqlStatement TO_TARGET =
      new SqlStatement(
          """
          SELECT x.id FROM dead_letter_route x LEFT JOIN queue q ON q.id = x.queue_id
          LEFT JOIN topic_group g ON g.id = x.group_id LEFT JOIN topic t ON t.id = g.topic_id
          JOIN domain d ON d.id = COALESCE(q.domain_id, t.domain_id)
          WHERE x.target = ? AND d.name = ? LIMIT 1
          """);

  private static final SqlStatement REPORT =
      SqlStatement.numbered(
          "UPDATE dead_letter_route SET last_error = ?2, error_detail = ?3,"
              + " failing_since = IF(?2 IS NULL, NULL, COALESCE(failing_since, ?4))"
              + " WHERE id = ?1 AND NOT error_detail <=> ?3");

  @PersistenceContext private EntityManager entities;

  /** Returns routes whose source has dead letters, or that have a problem, by ascending id. */
  public List<DeadLetterRoute> withWork(long after, int limit) {
    return WITH_WORK.list(entities, DeadLetterRouteStore::read, after, limit);
  }

  public List<DeadLetterRoute> of(ResourceId source) {
    return new SqlStatement(ROUTES + " WHERE x." + column(source) + " = ?")
        .list(entities, DeadLetterRouteStore::read, source.id());
  }

  /** Stores why dead letters stay, or two nulls. Returns false if the row had this report. */
  public boolean report(DeadLetterRoute route, String code, String problem, Instant now) {
    return REPORT.execute(entities, route.id(), code, problem, now) > 0;
  }

  /** Returns true if a queue or a group moves its dead letters to a queue. */
  public boolean leadsTo(QueueAddress target) {
    return !TO_TARGET.list(entities, ResultRow::number, target.queue(), target.domain()).isEmpty();
  }

  boolean hasDeadLetters(ResourceId source) {
    String from =
        source.kind() == ResourceKind.QUEUE
            ? "dead_letter_messages > 0 FROM queue_counter"
            : "dead_letters > 0 FROM topic_progress";
    return new SqlStatement("SELECT %s WHERE %s = ?".formatted(from, column(source)))
        .list(entities, ResultRow::flag, source.id())
        .contains(true);
  }

  void add(ResourceId source, boolean isOfExpired, String target, Caller runsAs) {
    new SqlStatement(
            "INSERT INTO dead_letter_route (%s, of_expired, target, runs_as) VALUES (?, ?, ?, ?)"
                .formatted(column(source)))
        .execute(entities, source.id(), isOfExpired, target, runsAs.principalId());
  }

  void delete(DeadLetterRoute route) {
    new SqlStatement("DELETE FROM dead_letter_route WHERE id = ?").execute(entities, route.id());
  }

  private static String column(ResourceId source) {
    return source.kind() == ResourceKind.QUEUE ? "queue_id" : "group_id";
  }

  private static DeadLetterRoute read(ResultRow row) throws SQLException {
    long id = row.number();
    Long queueId = row.numberOrNull();
    long groupId = row.number();
    return new DeadLetterRoute(
        id,
        queueId == null
            ? ResourceKind.GROUP.resource(groupId)
            : ResourceKind.QUEUE.resource(queueId),
        row.flag(),
        row.text(),
        new Caller(row.text()),
        row.text());
  }
}

package io.restante.monitoring.dependent;

import io.restante.monitoring.dependent.Dependent.DependentKind;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the tables of the dependents, without locks.
 *
 * <p>No index has their targets or principals. Only schedules and the webhooks of mailboxes can be
 * as many as the devices, so a search examines a limited number of these.
 */
@ApplicationScoped
class DependentStore {
  private static final int MAX_EXAMINED = 100_000;

  /** Joins the queue or the group of a row {@code r}. */
  private static final String SOURCE =
      """
      LEFT JOIN queue q ON q.id = r.queue_id
        LEFT JOIN topic_group g ON g.id = r.group_id LEFT JOIN topic t ON t.id = g.topic_id
        STRAIGHT_JOIN domain d ON d.id = COALESCE(q.domain_id, t.domain_id)""";

  private static final String SOURCE_NAME =
      "COALESCE(CONCAT('queues/', q.name), CONCAT('topics/', t.name, '/groups/', g.name))";

  private static final String ROUTES =
      "SELECT IF(r.of_expired, 'EXPIRY_ROUTE', 'DEAD_LETTER_ROUTE'), d.name, "
          + SOURCE_NAME
          + " FROM dead_letter_route r "
          + SOURCE;

  private static final String PUSHES =
      "SELECT 'PUSH', d.name, " + SOURCE_NAME + " FROM push r " + SOURCE;

  private static final String FORWARDS =
      """
      SELECT 'FORWARD', d.name, CONCAT('queues/', q.name) FROM queue_forward r
        STRAIGHT_JOIN queue q ON q.id = r.queue_id STRAIGHT_JOIN domain d ON d.id = q.domain_id""";

  private static final String MAILBOX_FORWARDS =
      """
      SELECT 'FORWARD', d.name, CONCAT('mailboxes/', m.name) FROM mailbox_forward r
        STRAIGHT_JOIN mailbox m ON m.id = r.mailbox_id STRAIGHT_JOIN domain d ON d.id = m.domain_id""";

  private static final String SCHEDULES_OF_DOMAIN =
      "schedule FORCE INDEX (schedule_name) WHERE domain_id = (SELECT id FROM domain WHERE name = ?1)";

  private static final SqlStatement SENDING_TO =
      SqlStatement.numbered(
          """
          %s WHERE d.name = ?1 AND CONCAT('queues/', r.target) = ?2
          UNION ALL %s WHERE r.peer IS NULL AND r.domain = ?1 AND CONCAT('queues/', r.queue) = ?2
          UNION ALL %s WHERE d.name = ?1 AND CONCAT('queues/', r.queue) = ?2
          UNION ALL %s AND r.target = ?2
          LIMIT ?3
          """
              .formatted(ROUTES, FORWARDS, MAILBOX_FORWARDS, schedules(SCHEDULES_OF_DOMAIN)));

  private static final SqlStatement RUNNING_AS =
      SqlStatement.numbered(
          """
          %s WHERE r.runs_as = ?1
          UNION ALL %s WHERE r.runs_as = ?1
          UNION ALL %s WHERE r.runs_as = ?1
          UNION ALL %s WHERE r.runs_as = ?1
          UNION ALL SELECT 'WEBHOOK', d.name, NULL FROM domain_webhook r
            STRAIGHT_JOIN domain d ON d.id = r.domain_id WHERE r.principal = ?1
          UNION ALL %s AND r.runs_as = ?1
          UNION ALL SELECT 'WEBHOOK', d.name, CONCAT('mailboxes/', m.name)
            FROM (SELECT mailbox_id, principal FROM mailbox_webhook LIMIT %d) r
            STRAIGHT_JOIN mailbox m ON m.id = r.mailbox_id STRAIGHT_JOIN domain d ON d.id = m.domain_id
            WHERE r.principal = ?1
          LIMIT ?2
          """
              .formatted(
                  ROUTES, FORWARDS, MAILBOX_FORWARDS, PUSHES, schedules("schedule"), MAX_EXAMINED));

  private static final String IS_ORPHAN =
      "d.name = ?1 AND NOT EXISTS (SELECT 1 FROM principal p"
          + " WHERE p.principal_id = r.runs_as AND p.disabled_at IS NULL)";

  private static final SqlStatement ORPHANED =
      SqlStatement.numbered(
          Stream.of(ROUTES, FORWARDS, MAILBOX_FORWARDS, PUSHES)
                  .map(rows -> rows + " WHERE " + IS_ORPHAN + " UNION ALL ")
                  .collect(Collectors.joining())
              + schedules(SCHEDULES_OF_DOMAIN)
              + " AND "
              + IS_ORPHAN
              + " LIMIT ?2");

  @PersistenceContext private EntityManager entities;

  /** Returns the dependents that send to a resource. */
  List<Dependent> sendingTo(String domain, String resource, int limit) {
    return SENDING_TO.list(entities, DependentStore::read, domain, resource, limit);
  }

  /** Returns the dependents that run as a principal. */
  List<Dependent> runningAs(String principalId, int limit) {
    return RUNNING_AS.list(entities, DependentStore::read, principalId, limit);
  }

  /** Returns the dependents of a domain whose principal is disabled or erased, without webhooks. */
  List<Dependent> orphaned(String domain, int limit) {
    return ORPHANED.list(entities, DependentStore::read, domain, limit);
  }

  /** Returns true if {@link #sendingTo} and {@link #orphaned} examine all rows. */
  boolean examinesDomain(String domain) {
    return isSmall(SCHEDULES_OF_DOMAIN, domain);
  }

  /** Returns true if {@link #runningAs} examines all rows. */
  boolean examinesInstallation() {
    return isSmall("schedule") && isSmall("mailbox_webhook");
  }

  private boolean isSmall(String rows, Object... parameters) {
    return SqlStatement.numbered("SELECT 1 FROM %s LIMIT %d, 1".formatted(rows, MAX_EXAMINED))
        .list(entities, ResultRow::number, parameters)
        .isEmpty();
  }

  private static String schedules(String rows) {
    return """
        SELECT 'SCHEDULE', d.name, CONCAT('schedules/', r.name)
          FROM (SELECT domain_id, name, target, runs_as, ended_at FROM %s LIMIT %d) r
          STRAIGHT_JOIN domain d ON d.id = r.domain_id WHERE r.ended_at IS NULL"""
        .formatted(rows, MAX_EXAMINED);
  }

  private static Dependent read(ResultRow row) throws SQLException {
    return new Dependent(DependentKind.valueOf(row.text()), row.text(), row.text());
  }
}

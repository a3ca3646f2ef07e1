package io.restante.topic.administration;

import io.restante.engine.consistency.CountStore;
import io.restante.engine.resource.ResourceKind;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import io.restante.topic.TopicAddress;
import io.restante.topic.store.TopicEntry;
import io.restante.topic.store.TopicStore;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.sql.SQLException;
import java.util.Optional;

/**
 * The comparison of the counters in table {@code topic_counter} with the rows of {@code
 * topic_event} and {@code topic_latest}. It reads the rows of all retained events, but no bodies.
 */
@ApplicationScoped
class TopicCountStore extends CountStore<TopicTotals> {

  /** An event is misplaced if its totals are not those of the events before it and its own. */
  private static final SqlStatement COUNT =
      SqlStatement.numbered(
          """
          SELECT d.name, t.name, c.inconsistent_since,
            c.total_events - c.removed_events, c.total_bytes - c.removed_bytes, c.next_position,
            c.latest_events, c.latest_bytes,
            COUNT(e.position), COALESCE(SUM(e.body_bytes), 0),
            COALESCE(MAX(e.position) + 1, c.first_position),
            (SELECT COUNT(*) FROM topic_latest l WHERE l.topic_id = t.id AND t.latest_per_key),
            (SELECT COALESCE(SUM(l.body_bytes), 0) FROM topic_latest l
              WHERE l.topic_id = t.id AND t.latest_per_key),
            COALESCE(SUM(e.total_events <> c.removed_events + e.events
              OR e.total_bytes <> c.removed_bytes + e.bytes), 0), 0, 0, COUNT(e.position)
            FROM topic_counter c JOIN topic t ON t.id = c.topic_id
              JOIN domain d ON d.id = t.domain_id
              LEFT JOIN (SELECT x.topic_id, x.position, x.body_bytes, x.total_events, x.total_bytes,
                  ROW_NUMBER() OVER (ORDER BY x.position) AS events,
                  SUM(x.body_bytes) OVER (ORDER BY x.position) AS bytes
                FROM topic_event x JOIN topic_counter k ON k.topic_id = x.topic_id
                WHERE x.topic_id = ?1 AND x.position >= k.first_position) e
                ON e.topic_id = c.topic_id
            WHERE c.topic_id = ?1 GROUP BY c.topic_id
          """);

  private static final SqlStatement REPAIR_EVENTS =
      new SqlStatement(
          """
          UPDATE topic_event e JOIN topic_counter c ON c.topic_id = e.topic_id
              JOIN (SELECT x.position, ROW_NUMBER() OVER (ORDER BY x.position) AS events,
                  SUM(x.body_bytes) OVER (ORDER BY x.position) AS bytes
                FROM topic_event x JOIN topic_counter k ON k.topic_id = x.topic_id
                WHERE x.topic_id = ? AND x.position >= k.first_position) n
                ON n.position = e.position
            SET e.total_events = c.removed_events + n.events,
              e.total_bytes = c.removed_bytes + n.bytes
            WHERE e.topic_id = ?
          """);

  private static final SqlStatement REPAIR =
      new SqlStatement(
          "UPDATE topic_counter SET total_events = removed_events + ?,"
              + " total_bytes = removed_bytes + ?, next_position = ?, inconsistent_since = NULL,"
              + " latest_events = ?, latest_bytes = ? WHERE topic_id = ?");

  /** An empty topic begins with its next event. */
  private static final SqlStatement SKIP =
      new SqlStatement(
          """
          UPDATE topic_counter SET
              first_position = IF(total_events = removed_events, next_position + ?, first_position),
              next_position = next_position + ?, generation = generation + 1
            WHERE topic_id IN (SELECT t.id FROM topic t)
          """);

  private static final SqlStatement NEXT_TRANSACTION =
      new SqlStatement("SELECT NEXTVAL(topic_transaction)");

  @Inject private TopicStore store;

  @Override
  protected Tables tables() {
    return new Tables(ResourceKind.TOPIC, "topic r", "r.id", "topic_counter", "topic_id", COUNT);
  }

  @Override
  public Optional<Long> find(String domain, String name) {
    return store.find(new TopicAddress(domain, name)).map(TopicEntry::id);
  }

  @Override
  public boolean lock(long id) {
    return store.lockToChange(id).isPresent();
  }

  @Override
  public void repair(long id, TopicTotals totals) {
    REPAIR_EVENTS.execute(entities, id, id);
    REPAIR.execute(
        entities,
        totals.storedEvents(),
        totals.storedBytes(),
        totals.nextPosition(),
        totals.latestEvents(),
        totals.latestBytes(),
        id);
  }

  @Override
  public int skipSequences(long skipped) {
    long transaction = NEXT_TRANSACTION.list(entities, ResultRow::number).get(0) + skipped;
    // SETVAL accepts no parameters.
    new SqlStatement("SELECT SETVAL(topic_transaction, " + transaction + ")")
        .list(entities, ResultRow::number);
    return SKIP.execute(entities, skipped, skipped);
  }

  @Override
  protected TopicTotals totals(ResultRow row) throws SQLException {
    return new TopicTotals(row.number(), row.number(), row.number(), row.number(), row.number());
  }
}

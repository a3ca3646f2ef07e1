package io.restante.topic.group.administration;

import io.restante.engine.consistency.CountStore;
import io.restante.engine.prepared.LeasePin;
import io.restante.engine.resource.ResourceKind;
import io.restante.error.NotFoundException;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import io.restante.topic.GroupAddress;
import io.restante.topic.TopicAddress;
import io.restante.topic.group.store.GroupEntry;
import io.restante.topic.group.store.GroupProgress;
import io.restante.topic.group.store.GroupStore;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.sql.SQLException;
import java.util.Optional;

/**
 * The comparison of the counters in table {@code topic_progress} with the rows of {@code
 * topic_delivery} and {@code topic_dead_letter}. The name of a group is {@code
 * orders/groups/billing}.
 */
@ApplicationScoped
class GroupCountStore extends CountStore<GroupTotals> {
  private static final String SEPARATOR = "/groups/";

  /**
   * The first unfinished event above the checkpoint must have the next position. Replayed and
   * redriven events, with the number 0, can be anywhere. Each busy key must match the rows of its
   * events. Neither holds in a group that has lost events, because it does not move.
   */
  private static final SqlStatement COUNT =
      SqlStatement.numbered(
          """
          SELECT d.name, CONCAT(t.name, '/groups/', g.name), p.inconsistent_since,
            p.unfinished, p.dead_letters, p.next_fence,
            (SELECT COALESCE(SUM(x.events), 0) FROM topic_delivery x WHERE x.group_id = p.group_id),
            (SELECT COUNT(*) FROM topic_dead_letter x WHERE x.group_id = p.group_id),
            (SELECT COALESCE(MAX(x.fence + x.events), 1) FROM topic_delivery x WHERE x.group_id = p.group_id),
            %s + 1 >= (SELECT c.first_position FROM topic_counter c WHERE c.topic_id = p.topic_id) AND (
              COALESCE((SELECT MIN(x.position) FROM topic_delivery x
                WHERE x.group_id = p.group_id AND x.number > 0), p.issued + 1) <> p.checkpoint + 1
              OR (SELECT COALESCE(SUM(x.events), 0) FROM topic_delivery x
                WHERE x.group_id = p.group_id AND x.number > 0) <> p.occupied
              OR (SELECT COUNT(x.event_key) FROM topic_delivery x WHERE x.group_id = p.group_id)
                <> (SELECT COALESCE(SUM(b.waiting + 1), 0) FROM topic_busy_key b WHERE b.group_id = p.group_id)
              OR EXISTS (SELECT 1 FROM topic_delivery x WHERE x.group_id = ?1 AND x.due_at = %s AND %s)
              OR EXISTS (SELECT 1 FROM topic_delivery x LEFT JOIN topic_busy_key b
                  ON b.group_id = x.group_id AND b.event_key = x.event_key
                WHERE x.group_id = p.group_id AND x.event_key IS NOT NULL AND (b.head IS NULL
                  OR (b.head = x.position) = (x.state = 3) OR (b.oldest = x.position) <> (x.number > 0)))),
            0, 0, GREATEST(p.unfinished, 0)
            FROM topic_progress p JOIN topic_group g ON g.id = p.group_id
              JOIN topic t ON t.id = g.topic_id JOIN domain d ON d.id = t.domain_id
            WHERE p.group_id = ?1
          """
              .formatted(
                  GroupStore.NEEDS_AFTER,
                  LeasePin.END_IN_SQL,
                  LeasePin.isOrphan(ResourceKind.GROUP, "x.position")));

  private static final SqlStatement REPAIR =
      new SqlStatement(
          """
          UPDATE topic_progress p SET
              p.dead_letters = (SELECT COUNT(*) FROM topic_dead_letter x WHERE x.group_id = p.group_id),
              p.next_fence = ?, p.inconsistent_since = NULL
            WHERE p.group_id = ?
          """);

  private static final SqlStatement SKIP =
      new SqlStatement(
          "UPDATE topic_progress SET next_fence = next_fence + ?, generation = generation + 1");

  /** The first position of an empty topic jumps, too. Groups without lag have lost nothing. */
  private static final SqlStatement FOLLOW_EMPTY_TOPICS =
      new SqlStatement(
          """
          UPDATE topic_progress p JOIN topic_counter c ON c.topic_id = p.topic_id
            SET p.checkpoint = c.first_position - 1, p.issued = c.first_position - 1
            WHERE c.first_position = c.next_position AND p.checkpoint + 1 + ? = c.first_position
          """);

  @Inject private GroupStore store;
  @Inject private GroupRestart restart;

  @Override
  protected Tables tables() {
    return new Tables(
        ResourceKind.GROUP,
        "topic_group g JOIN topic r ON r.id = g.topic_id",
        "g.id",
        "topic_progress",
        "group_id",
        COUNT);
  }

  @Override
  public Optional<Long> find(String domain, String name) {
    int separator = name.indexOf(SEPARATOR);
    if (separator < 0) {
      throw new NotFoundException();
    }
    GroupAddress address =
        new GroupAddress(
            new TopicAddress(domain, name.substring(0, separator)),
            name.substring(separator + SEPARATOR.length()));
    return store.find(address).map(GroupEntry::id);
  }

  @Override
  public boolean lock(long id) {
    return store.lock(id).isPresent();
  }

  /**
   * Lets the group begin again at its checkpoint. Events that were finished above it are delivered
   * again, so none is lost.
   */
  @Override
  public void repair(long id, GroupTotals totals) {
    GroupProgress progress = store.read(id).progress();
    restart.run(progress, progress.checkpoint(), progress.pause() != null);
    REPAIR.execute(entities, totals.nextFence(), id);
  }

  /** Delivery tokens of earlier receives become invalid, because the generations rise. */
  @Override
  public int skipSequences(long skipped) {
    int groups = SKIP.execute(entities, skipped);
    FOLLOW_EMPTY_TOPICS.execute(entities, skipped);
    return groups;
  }

  @Override
  protected GroupTotals totals(ResultRow row) throws SQLException {
    return new GroupTotals(row.number(), row.number(), row.number());
  }
}

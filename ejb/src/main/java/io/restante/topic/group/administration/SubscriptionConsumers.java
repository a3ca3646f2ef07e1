package io.restante.topic.group.administration;

import io.restante.access.Caller;
import io.restante.engine.resource.ContentDeletion;
import io.restante.error.ErrorCode;
import io.restante.error.NotFoundException;
import io.restante.error.RestanteException;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import io.restante.topic.GroupAddress;
import io.restante.topic.group.store.GroupEntry;
import io.restante.topic.group.store.GroupStore;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.time.Clock;
import java.time.Duration;
import java.util.List;

/**
 * The consumers of durable subscriptions on all nodes, in the table {@code topic_consumer}. The id
 * of a consumer begins as the instance of its node does. A row counts while this node runs, so the
 * consumers of a dead node are gone after 30 seconds.
 *
 * <p>A new row locks its group in shared mode, for the foreign key. A deletion locks the progress
 * and then the group, and only then looks for consumers.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
public class SubscriptionConsumers {
  /** The number of characters that a consumer's id has of the instance. */
  private static final int INSTANCE_PREFIX_LENGTH = 24;

  private static final Duration NODE_TIMEOUT = Duration.ofSeconds(30);
  private static final String SAME_RUN =
      "LEFT(n.instance, %d) = LEFT(c.consumer_id, %<d)".formatted(INSTANCE_PREFIX_LENGTH);

  private static final SqlStatement JOIN =
      new SqlStatement("INSERT IGNORE INTO topic_consumer (group_id, consumer_id) VALUES (?, ?)");
  private static final SqlStatement LEAVE =
      new SqlStatement("DELETE FROM topic_consumer WHERE group_id = ? AND consumer_id = ?");
  private static final SqlStatement OF_EARLIER_RUNS =
      new SqlStatement(
          "SELECT c.consumer_id FROM topic_consumer c WHERE c.group_id = ?"
              + " AND NOT EXISTS (SELECT 1 FROM node n WHERE %s)".formatted(SAME_RUN));
  private static final SqlStatement OTHER_NODE =
      new SqlStatement(
          "SELECT n.name FROM topic_consumer c JOIN node n ON %s".formatted(SAME_RUN)
              + " WHERE c.group_id = ? AND n.instance <> ? AND n.seen_at > ?"
              + " AND NOT n.status <=> 'STOPPED' LIMIT 1");
  private static final SqlStatement LOCK =
      new SqlStatement("SELECT g.id FROM topic_group g WHERE g.id = ? FOR UPDATE");

  @PersistenceContext private EntityManager entities;

  @Inject private GroupStore store;
  @Inject private GroupAdministration administration;
  @Inject private Clock clock;

  /** The row of one consumer. */
  public record Membership(long groupId, String consumerId) {}

  /**
   * Notes a consumer of a group.
   *
   * @param number another one for each consumer of this instance
   */
  public Membership join(GroupAddress group, String instance, long number) {
    long id = store.find(group).orElseThrow(NotFoundException::new).id();
    OF_EARLIER_RUNS
        .list(entities, ResultRow::text, id)
        .forEach(dead -> LEAVE.execute(entities, id, dead));
    String consumerId = "%s%012x".formatted(instance.substring(0, INSTANCE_PREFIX_LENGTH), number);
    JOIN.execute(entities, id, consumerId);
    return new Membership(id, consumerId);
  }

  public void leave(Membership membership) {
    LEAVE.execute(entities, membership.groupId(), membership.consumerId());
  }

  /**
   * Requires that no other running node has a consumer of a group. Takes no lock.
   *
   * @throws RestanteException CONFLICT if one has
   */
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public void requireUnused(GroupAddress group, String instance) {
    store.find(group).ifPresent(entry -> requireUnused(entry, instance));
  }

  /** Deletes a group, or refuses this as {@link #requireUnused} does. */
  public void deleteUnused(Caller caller, GroupAddress group, String instance) {
    GroupEntry entry =
        store
            .find(group)
            .filter(found -> store.lock(found.id()).isPresent())
            .orElseThrow(NotFoundException::new);
    LOCK.list(entities, ResultRow::number, entry.id());
    requireUnused(entry, instance);
    administration.delete(caller, group, ContentDeletion.FORCED, GroupLoss.ANY);
  }

  private void requireUnused(GroupEntry group, String instance) {
    List<String> nodes =
        OTHER_NODE.list(
            entities, ResultRow::text, group.id(), instance, clock.instant().minus(NODE_TIMEOUT));
    if (!nodes.isEmpty()) {
      throw new RestanteException(
          ErrorCode.CONFLICT,
          "The subscription has a consumer of the topic %s on the node %s. Close that consumer, or choose another name."
              .formatted(group.address().topic().topic(), nodes.get(0)));
    }
  }
}

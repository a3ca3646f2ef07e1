package io.restante.topic.group.administration;

import io.restante.access.Caller;
import io.restante.access.audit.AuditEntry;
import io.restante.access.audit.AuditTrail;
import io.restante.engine.resource.TemporaryResource;
import io.restante.error.NotFoundException;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import io.restante.platform.precondition.Precondition;
import io.restante.platform.time.ExpiryClock;
import io.restante.topic.GroupAddress;
import io.restante.topic.GroupSettings;
import io.restante.topic.GroupStart;
import io.restante.topic.group.store.GroupEntry;
import io.restante.topic.group.store.GroupStore;
import io.restante.topic.store.TopicStore;
import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.util.Optional;
import java.util.UUID;

/**
 * The groups that exist as long as they have a consumer. Each has a deadline, which the nodes of
 * its consumers extend. So if this node dies, another one deletes the group.
 *
 * <p>A consumer that joins locks the counters of the topic, the progress of the group, and its row.
 * One that leaves locks the last two. So no consumer joins a group that the last one deletes. An
 * extension locks only the row. After a crash, a consumer stays listed, and its group ends by the
 * deadline.
 */
@Stateless
public class TemporaryGroups {

  private static final SqlStatement JOIN =
      new SqlStatement("INSERT IGNORE INTO topic_consumer (group_id, consumer_id) VALUES (?, ?)");

  private static final SqlStatement LEAVE =
      new SqlStatement("DELETE FROM topic_consumer WHERE group_id = ? AND consumer_id = ?");

  private static final SqlStatement ANY_CONSUMER =
      new SqlStatement("SELECT c.group_id FROM topic_consumer c WHERE c.group_id = ? LIMIT 1");

  @PersistenceContext private EntityManager entities;
  @Inject private GroupStore store;
  @Inject private TopicStore topics;
  @Inject private GroupAdministration administration;
  @Inject private AuditTrail audit;
  @Inject private ExpiryClock expiryClock;

  /**
   * Adds a consumer to a group. Creates the group at the end of its topic, or else gives it the
   * selector of the settings. The caller needs the grants.
   */
  public void join(Caller caller, GroupAddress address, GroupSettings settings, UUID consumer) {
    var unused =
        topics
            .find(address.topic())
            .flatMap(topic -> topics.lockToChange(topic.id()))
            .orElseThrow(NotFoundException::new);
    if (lock(address).isEmpty()) {
      administration.put(
          caller, address, usual -> settings, GroupStart.END, null, Precondition.NONE);
    } else {
      administration.replaceSelector(caller, address, settings.filter().selector());
    }
    JOIN.execute(entities, store.find(address).orElseThrow().id(), consumer.toString());
    extend(address);
  }

  public void extend(GroupAddress address) {
    store
        .find(address)
        .ifPresent(
            group -> TemporaryResource.GROUP.extend(entities, group.id(), expiryClock.laterTime()));
  }

  /** Removes a consumer from its group. Deletes the group if that was the last one. */
  public void leave(Caller caller, GroupAddress address, UUID consumer) {
    lock(address)
        .ifPresent(
            group -> {
              LEAVE.execute(entities, group.id(), consumer.toString());
              if (ANY_CONSUMER.list(entities, ResultRow::number, group.id()).isEmpty()) {
                delete(group, caller.principalId());
              }
            });
  }

  /** Deletes one group whose time is over. Returns false if there is none. */
  public boolean deleteAbandoned() {
    return TemporaryResource.GROUP.deleteAbandoned(
        entities,
        expiryClock.deletionTime(),
        ids ->
            store
                .entries(ids)
                .forEach(group -> lock(group.address()).ifPresent(locked -> delete(locked, null))));
  }

  private Optional<GroupEntry> lock(GroupAddress address) {
    return store.find(address).filter(group -> store.lock(group.id()).isPresent());
  }

  private void delete(GroupEntry group, String principalId) {
    administration.remove(group);
    audit.record(
        AuditEntry.of(principalId, "group.delete").on(group.address()).withDetail("temporary"));
  }
}

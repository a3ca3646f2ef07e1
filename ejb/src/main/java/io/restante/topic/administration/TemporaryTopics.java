package io.restante.topic.administration;

import io.restante.access.Caller;
import io.restante.access.audit.AuditEntry;
import io.restante.access.audit.AuditTrail;
import io.restante.access.service.TemporaryNames;
import io.restante.engine.resource.TemporaryResource;
import io.restante.platform.precondition.Precondition;
import io.restante.platform.time.ExpiryClock;
import io.restante.topic.TopicAddress;
import io.restante.topic.TopicSettings;
import io.restante.topic.WhenFull;
import io.restante.topic.group.GroupDirectory;
import io.restante.topic.group.store.GroupStore;
import io.restante.topic.store.TopicDirectory;
import io.restante.topic.store.TopicEntry;
import io.restante.topic.store.TopicStore;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.util.Optional;

/**
 * The topics that exist as long as a connection. Each has a deadline, which the node of the
 * connection extends. So if this node dies, another one deletes the topic.
 *
 * <p>A deletion locks the counters of the topic, its row, and the progress of its groups. An
 * extension locks only the row.
 */
@Stateless
public class TemporaryTopics {
  private static final long MAX_EVENTS = 1_000;
  private static final long MAX_BYTES = 16L << 20;

  @PersistenceContext private EntityManager entities;
  @Inject private TopicAdministration administration;
  @Inject private TopicStore store;
  @Inject private GroupStore groups;
  @Inject private TopicDirectory directory;
  @Inject private GroupDirectory groupDirectory;
  @Inject private AuditTrail audit;
  @Inject private ExpiryClock expiryClock;

  /** Creates a topic in the domain {@code main}. The caller needs the grant to create it. */
  public TopicAddress create(Caller caller) {
    TopicAddress address = TopicAddress.of(TemporaryNames.create(caller));
    administration.put(caller, address, TemporaryTopics::settings, null, Precondition.NONE);
    TemporaryResource.TOPIC.extend(
        entities, store.find(address).orElseThrow().id(), expiryClock.laterTime());
    return address;
  }

  public void extend(TopicAddress address) {
    find(address)
        .ifPresent(
            topic -> TemporaryResource.TOPIC.extend(entities, topic.id(), expiryClock.laterTime()));
  }

  @TransactionAttribute(TransactionAttributeType.SUPPORTS)
  public boolean isTemporary(TopicAddress address) {
    return address.topic().startsWith(TemporaryNames.PREFIX) && find(address).isPresent();
  }

  /**
   * Deletes a topic with its events and groups, if it still exists.
   *
   * @param principalId its creator, or null if its time is over
   */
  public void delete(TopicAddress address, String principalId) {
    find(address)
        .flatMap(topic -> store.lockToChange(topic.id()))
        .ifPresent(
            locked -> {
              groups.lockAll(locked.id()).forEach(groupDirectory::changed);
              store.delete(locked);
              directory.changed(locked.id());
              audit.record(
                  AuditEntry.of(principalId, "topic.delete").on(address).withDetail("temporary"));
            });
  }

  /** Deletes one topic whose time is over. Returns false if there is none. */
  public boolean deleteAbandoned() {
    return TemporaryResource.TOPIC.deleteAbandoned(
        entities,
        expiryClock.deletionTime(),
        ids -> store.entries(ids).forEach(topic -> delete(topic.address(), null)));
  }

  /** An administrator may have replaced a temporary topic by a usual one with its name. */
  private Optional<TopicEntry> find(TopicAddress address) {
    return store
        .find(address)
        .filter(topic -> TemporaryResource.TOPIC.includes(entities, topic.id()));
  }

  private static TopicSettings settings(TopicSettings usual) {
    return new TopicSettings(
        MAX_EVENTS,
        MAX_BYTES,
        usual.payloadLimitBytes(),
        WhenFull.DROP_OLDEST,
        usual.retainSeconds(),
        usual.pinSeconds(),
        usual.maxGroups(),
        usual.latestPerKey(),
        usual.filterHeaders());
  }
}

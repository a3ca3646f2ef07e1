package io.restante.topic.group.administration;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.restante.access.Caller;
import io.restante.error.NotFoundException;
import io.restante.identifier.Identifiers;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import io.restante.platform.precondition.Precondition;
import io.restante.topic.EventFilter;
import io.restante.topic.GroupAddress;
import io.restante.topic.GroupSettings;
import io.restante.topic.GroupStart;
import io.restante.topic.TopicSettings;
import io.restante.topic.group.store.GroupEntry;
import io.restante.topic.group.store.GroupProgress;
import io.restante.topic.group.store.GroupStore;
import io.restante.topic.group.store.StoredGroup;
import io.restante.topic.store.Topic;
import io.restante.topic.store.TopicStore;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.util.List;
import java.util.function.Function;
import org.jboss.logging.Logger;

/**
 * The groups of durable subscriptions. A group that a subscription has created has its mark, and
 * serves no other one. A group without a mark serves each subscription that has its name.
 *
 * <p>A creation locks the counters of the topic, as each creation of a group does. The group and
 * its mark are committed together.
 */
@Stateless
public class SubscriptionGroups {

  private static final Logger LOG = Logger.getLogger(SubscriptionGroups.class);

  private static final SqlStatement OF_ANOTHER =
      new SqlStatement("SELECT g.id FROM topic_group g WHERE g.id = ? AND g.subscription <> ?");
  private static final SqlStatement MARKED =
      new SqlStatement("SELECT g.id FROM topic_group g WHERE g.subscription = ?");
  private static final SqlStatement MARKED_IN_ANY_DOMAIN =
      new SqlStatement(
          "SELECT g.id FROM domain d STRAIGHT_JOIN topic_group g FORCE INDEX (topic_group_subscription)"
              + " ON g.subscription = UNHEX(SHA2(CONCAT(CAST(d.name AS BINARY), ?), 256))");

  /** No index begins with the name. But only an unsubscribe without a marked group reads this. */
  private static final SqlStatement UNMARKED =
      new SqlStatement(
          "SELECT g.id FROM topic_group g WHERE g.name = ? AND g.subscription IS NULL"
              + " AND g.temporary_until IS NULL LIMIT 1000");

  private static final SqlStatement MARK =
      new SqlStatement("UPDATE topic_group SET subscription = ? WHERE id = ?");

  @PersistenceContext private EntityManager entities;
  @Inject private GroupStore store;
  @Inject private TopicStore topics;
  @Inject private GroupAdministration administration;

  /** Returns the address of the subscription's group, which may not exist yet. Takes no lock. */
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public GroupAddress addressOf(NamedSubscription subscription) {
    GroupAddress unique = subscription.uniqueGroup();
    return subscription
        .usualGroup()
        .filter(usual -> store.find(unique).isEmpty() && !isOfAnother(usual, subscription))
        .orElse(unique);
  }

  /**
   * Creates the group of a subscription at the end of its topic, unless it exists.
   *
   * @param settings returns the settings of the group for those of its topic
   */
  public GroupAddress ensure(
      Caller caller,
      NamedSubscription subscription,
      Function<TopicSettings, GroupSettings> settings) {
    Topic topic =
        topics
            .find(subscription.topic())
            .flatMap(entry -> topics.lockToChange(entry.id()))
            .orElseThrow(NotFoundException::new);
    GroupAddress address = addressOf(subscription);
    if (store.find(address).isEmpty()) {
      administration.put(
          caller,
          address,
          usual ->
              settings
                  .apply(topic.settings())
                  .withFilter(EventFilter.ALL.withSelector(subscription.selector())),
          GroupStart.END,
          null,
          Precondition.NONE);
      MARK.execute(entities, subscription.mark(), store.find(address).orElseThrow().id());
    }
    return address;
  }

  /**
   * Moves a group to the end of its topic, because a change of {@code noLocal} makes a new
   * subscription. The group keeps its settings, its dead letters and an administrator's pause.
   *
   * <p>Locks the counters of the topic, and then the progress. One commit stores the selector and
   * the position, so a repetition skips no further event.
   */
  public void restart(Caller caller, NamedSubscription subscription, GroupAddress address) {
    StoredGroup locked =
        topics
            .find(address.topic())
            .flatMap(entry -> topics.lockToChange(entry.id()))
            .flatMap(topic -> store.find(address))
            .flatMap(entry -> store.lock(entry.id()))
            .orElseThrow(NotFoundException::new);
    administration.replaceSelector(caller, address, subscription.selector());
    if (subscription.changesNoLocal(locked.group().settings().filter().selector())) {
      GroupProgress progress = locked.progress();
      boolean resumes = progress.pause() != GroupProgress.Pause.ADMINISTRATOR;
      administration.seek(
          caller,
          address,
          new GroupSeek(GroupStart.END, progress.generation(), resumes, false, GroupLoss.ANY));
      LOG.warnf(
          "The subscriber of the group %s of the topic %s in the domain %s has changed noLocal. The group moves from position %d to the end of the topic.",
          address.group(), address.topic().topic(), address.domain(), progress.checkpoint());
    }
  }

  /** Returns the groups that the subscription has created for other topics. Takes no lock. */
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public List<GroupAddress> ofOtherTopics(NamedSubscription subscription) {
    return addresses(MARKED.list(entities, ResultRow::number, (Object) subscription.mark()))
        .stream()
        .filter(group -> !group.topic().equals(subscription.topic()))
        .toList();
  }

  /** Returns the groups that a durable subscription has created, in all domains. Takes no lock. */
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public List<GroupAddress> createdBy(String clientId, String name) {
    byte[] afterDomain = NamedSubscription.afterDomain(clientId, name).getBytes(UTF_8);
    return addresses(MARKED_IN_ANY_DOMAIN.list(entities, ResultRow::number, (Object) afterDomain));
  }

  /** Returns the groups without a mark that serve a durable subscription. Takes no lock. */
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public List<GroupAddress> namedAfter(String clientId, String name) {
    String usual = NamedSubscription.usualName(clientId, name);
    return Identifiers.isValid(usual)
        ? addresses(UNMARKED.list(entities, ResultRow::number, usual))
        : List.of();
  }

  /** Returns true if a subscription has created a group. Takes no lock. */
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public boolean hasCreated(NamedSubscription subscription, GroupAddress group) {
    return addresses(MARKED.list(entities, ResultRow::number, (Object) subscription.mark()))
        .contains(group);
  }

  private List<GroupAddress> addresses(List<Long> ids) {
    return ids.isEmpty()
        ? List.of()
        : store.entries(ids).stream().map(GroupEntry::address).toList();
  }

  private boolean isOfAnother(GroupAddress group, NamedSubscription subscription) {
    return store
        .find(group)
        .filter(
            entry ->
                !OF_ANOTHER
                    .list(entities, ResultRow::number, entry.id(), subscription.mark())
                    .isEmpty())
        .isPresent();
  }
}

package io.restante.protocol.resource;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.service.AccessControl;
import io.restante.error.ErrorCode;
import io.restante.error.NotFoundException;
import io.restante.error.RestanteException;
import io.restante.identifier.Identifiers;
import io.restante.node.ThisNode;
import io.restante.platform.config.DedicatedExecutor;
import io.restante.platform.database.TransactionRetry;
import io.restante.topic.GroupAddress;
import io.restante.topic.GroupSettings;
import io.restante.topic.TopicSettings;
import io.restante.topic.group.GroupService;
import io.restante.topic.group.administration.GroupAdministration;
import io.restante.topic.group.administration.NamedSubscription;
import io.restante.topic.group.administration.SubscriptionConsumers;
import io.restante.topic.group.administration.SubscriptionGroups;
import jakarta.enterprise.concurrent.ManagedScheduledExecutorService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.WeakHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jboss.logging.Logger;

/**
 * Tracks the consumers of named subscriptions on this node, and finds or creates the groups of
 * durable subscriptions. The database has the consumers of durable subscriptions too, so that no
 * other node deletes their groups.
 */
@ApplicationScoped
public class SubscriberRegistry {
  // The category is released, so it differs from the name of the class.
  private static final Logger LOG = Logger.getLogger("io.restante.amqp.resource.Subscribers");
  private static final int RETRY_SECONDS = 5;

  @Inject private AccessControl access;
  @Inject private SubscriptionGroups subscriptions;
  @Inject private GroupService groups;
  @Inject private GroupAdministration administration;
  @Inject private SubscriptionConsumers consumers;
  @Inject private ThisNode node;
  @Inject private TransactionRetry retry;
  @Inject private DeadLetterDefaults defaults;
  @Inject @DedicatedExecutor private ManagedScheduledExecutorService later;

  private final AtomicLong numbers = new AtomicLong();
  private final Map<Object, SubscriptionConsumers.Membership> memberships = new WeakHashMap<>();

  /** The keys are weak, so a consumer that is never closed does not keep its name for ever. */
  private final Map<Object, ActiveSubscriber> active = new WeakHashMap<>();

  /** Which other consumers of its subscription a consumer accepts on this node. */
  public enum Sharing {
    NONE,
    /** Those with the same topic and selector. */
    SAME,
    /** Also those of other topics, as in the releases without strict ids. */
    ANY_TOPIC
  }

  private record ActiveSubscriber(byte[] mark, NamedSubscription subscription, Sharing sharing) {
    boolean accepts(ActiveSubscriber other) {
      if (!Arrays.equals(mark, other.mark)) {
        return true;
      }
      return subscription.topic().equals(other.subscription.topic())
          ? sharing != Sharing.NONE
              && Objects.equals(subscription.selector(), other.subscription.selector())
          : sharing == Sharing.ANY_TOPIC;
    }
  }

  /**
   * Notes a consumer of a subscription, until {@link #leave}.
   *
   * @throws RestanteException CONFLICT if it and another consumer do not accept each other
   */
  public synchronized void enter(Object consumer, NamedSubscription subscription, Sharing sharing) {
    ActiveSubscriber wanted = new ActiveSubscriber(subscription.mark(), subscription, sharing);
    for (ActiveSubscriber other : active.values()) {
      if (!wanted.accepts(other) || !other.accepts(wanted)) {
        throw new RestanteException(
            ErrorCode.CONFLICT,
            "The subscription %s has a consumer of the topic %s%s. Close that consumer, or choose another name."
                .formatted(
                    Identifiers.quote(subscription.name()),
                    other.subscription().topic().topic(),
                    Objects.equals(subscription.selector(), other.subscription().selector())
                        ? ""
                        : " with another selector"));
      }
    }
    active.put(consumer, wanted);
  }

  /** Shows the other nodes that a consumer uses a group, until {@link #leave}. */
  public void announce(Object consumer, GroupAddress group) {
    long number = numbers.incrementAndGet();
    SubscriptionConsumers.Membership membership =
        retry.call(() -> consumers.join(group, node.instance(), number));
    synchronized (this) {
      memberships.put(consumer, membership);
    }
  }

  public void leave(Object consumer) {
    SubscriptionConsumers.Membership membership;
    synchronized (this) {
      active.remove(consumer);
      membership = memberships.remove(consumer);
    }
    if (membership != null) {
      withdraw(membership);
    }
  }

  /** Tries again after a failure. If the node stops before that, its row no longer counts. */
  private void withdraw(SubscriptionConsumers.Membership membership) {
    try {
      consumers.leave(membership);
    } catch (RuntimeException failure) {
      LOG.debug("The end of a subscription's consumer is not stored yet.", failure);
      try {
        var unused = later.schedule(() -> withdraw(membership), RETRY_SECONDS, TimeUnit.SECONDS);
      } catch (RuntimeException stopping) {
        LOG.debug("The node stops.", stopping);
      }
    }
  }

  /** Returns a task for {@link #leave} that needs no container. */
  public Runnable leaving(Object consumer) {
    return () -> leave(consumer);
  }

  /**
   * Returns the group of a subscription. Creates it if it is new and the caller may create it.
   *
   * @param settings returns the settings of a new group for those of its topic
   */
  public GroupAddress subscribe(
      Caller caller,
      NamedSubscription subscription,
      Function<TopicSettings, GroupSettings> settings) {
    GroupAddress group = subscriptions.addressOf(subscription);
    if (!mayManage(caller, group) || groups.exists(group)) {
      return group;
    }
    String target = defaults.ofGroup(caller, group);
    return retry.call(
        () ->
            subscriptions.ensure(
                caller, subscription, topic -> settings.apply(topic).withDeadLetterQueue(target)));
  }

  /**
   * Gives a group the selector of its subscription. A subscriber without a selector keeps that of
   * an administrator's group. A change of {@code noLocal} restarts the subscription's own group.
   */
  public void replaceSelector(Caller caller, NamedSubscription subscription, GroupAddress group) {
    String stored = groups.settings(group).filter().selector();
    if (subscription.changesNoLocal(stored) && subscriptions.hasCreated(subscription, group)) {
      requireUnusedElsewhere(group);
      retry.run(() -> subscriptions.restart(caller, subscription, group));
    } else if (!Objects.equals(subscription.selector(), stored)
        && (subscription.selector() != null || subscriptions.hasCreated(subscription, group))) {
      retry.run(() -> administration.replaceSelector(caller, group, subscription.selector()));
    }
  }

  /** Returns true if a subscription has a consumer on this node. */
  synchronized boolean isActive(NamedSubscription subscription) {
    byte[] mark = subscription.mark();
    return active.values().stream().anyMatch(use -> Arrays.equals(use.mark(), mark));
  }

  /**
   * Requires that no other node has a consumer of a subscription for another topic.
   *
   * @throws RestanteException CONFLICT if one has
   */
  public void requireNoOtherTopic(NamedSubscription subscription) {
    subscriptions.ofOtherTopics(subscription).forEach(this::requireUnusedElsewhere);
  }

  void requireUnusedElsewhere(GroupAddress group) {
    retry.run(() -> consumers.requireUnused(group, node.instance()));
  }

  /** Deletes the group of a subscription, unless another node has a consumer of it. */
  void delete(Caller caller, GroupAddress group) {
    retry.run(() -> consumers.deleteUnused(caller, group, node.instance()));
  }

  /** Deletes the groups that a subscription had for other topics, as far as the caller may. */
  public void deleteEarlier(Caller caller, NamedSubscription subscription) {
    for (GroupAddress earlier : subscriptions.ofOtherTopics(subscription)) {
      try {
        if (mayManage(caller, earlier)) {
          delete(caller, earlier);
        }
      } catch (NotFoundException deleted) {
        // Another consumer of the subscription was faster.
      }
    }
  }

  private boolean mayManage(Caller caller, GroupAddress group) {
    return access.allows(caller, Capability.GROUP_MANAGE, group)
        && access.allows(caller, Capability.TOPIC_READ, group.topic());
  }
}

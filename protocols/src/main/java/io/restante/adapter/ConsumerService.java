package io.restante.adapter;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.service.TemporaryNames;
import io.restante.defaults.JmsPolicies;
import io.restante.engine.prepared.CommitId;
import io.restante.error.ErrorCode;
import io.restante.error.NotFoundException;
import io.restante.error.RestanteException;
import io.restante.identifier.Address;
import io.restante.identifier.Identifiers;
import io.restante.mailbox.MailboxAddress;
import io.restante.protocol.ErrorConditions;
import io.restante.protocol.resource.AmqpAddresses;
import io.restante.protocol.resource.FeedFactory;
import io.restante.protocol.resource.FeedRequest;
import io.restante.protocol.resource.MessageFeed;
import io.restante.protocol.resource.ResourceAutoCreator;
import io.restante.protocol.resource.SubscriberRegistry;
import io.restante.protocol.resource.SubscriptionRemover;
import io.restante.protocol.resource.TemporaryResources;
import io.restante.queue.DeliverySettlement;
import io.restante.queue.QueueAddress;
import io.restante.queue.service.QueueCommands;
import io.restante.queue.service.QueueDirectory;
import io.restante.topic.GroupAddress;
import io.restante.topic.TopicAddress;
import io.restante.topic.group.GroupCommands;
import io.restante.topic.group.GroupDirectory;
import io.restante.topic.group.PreparedGroupWrites;
import io.restante.topic.group.administration.NamedSubscription;
import io.restante.transaction.lastresource.PreparedReader;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Set;
import java.util.UUID;

/**
 * Serves JMS consumers and MDBs: opens their queues and subscriptions, and builds their
 * acknowledgements.
 */
@ApplicationScoped
class ConsumerService {

  @Inject private ApplicationAccess applications;
  @Inject private DestinationResources resources;
  @Inject private FeedFactory feeds;
  @Inject private SubscriberRegistry subscribers;
  @Inject private SubscriptionRemover subscriptionRemover;
  @Inject private TemporaryResources temporary;
  @Inject private QueueCommands queues;
  @Inject private GroupCommands groups;
  @Inject private QueueDirectory queueDirectory;
  @Inject private GroupDirectory groupDirectory;
  @Inject private PreparedReader prepared;

  /** Opens a queue or a group. */
  MessageFeed open(Caller caller, FeedRequest request, boolean isTemporary) {
    Address source = request.source();
    if (source instanceof MailboxAddress) {
      throw ErrorConditions.unsupported(
          "JMS on the server cannot receive from a mailbox. Use the session bean Mailboxes.");
    }
    if (source instanceof QueueAddress) {
      applications.require(
          caller, request.browses() ? Capability.QUEUE_READ : Capability.QUEUE_CONSUME, source);
    } else if (request.browses()) {
      throw ErrorConditions.unsupported("Only a queue has browsers.");
    } else {
      applications.require(caller, Capability.GROUP_CONSUME, source);
    }
    ensure(caller, source, isTemporary);
    try {
      MessageFeed feed = feeds.open(caller, request);
      feed.neverLinger();
      return feed;
    } catch (NotFoundException missing) {
      // Only a durable subscription or an address can name a group that is missing.
      throw new RestanteException(
          ErrorCode.NOT_FOUND,
          "%s does not exist. Create it. A durable subscription creates its group with the capabilities group:manage and topic:read."
              .formatted(AmqpAddresses.of(source)));
    }
  }

  /** Creates a missing queue or topic. Only the connection of a temporary one names it as such. */
  void ensure(Caller caller, Address source, boolean isTemporary) {
    resources.ensure(caller, source, isTemporary);
    if (!isTemporary && temporary.isTemporary(source)) {
      throw TemporaryResources.ofAnotherConnection();
    }
  }

  /**
   * Notes the consumer of a subscription, until {@link #leaving}.
   *
   * @param consumer keeps the subscription while it is reachable
   */
  void enter(Object consumer, NamedSubscription subscription, boolean isShared) {
    subscribers.enter(
        consumer,
        subscription,
        isShared ? SubscriberRegistry.Sharing.SAME : SubscriberRegistry.Sharing.NONE);
  }

  /**
   * Opens the group of a durable subscription.
   *
   * @param isNew whether the subscription takes the selector, and loses its groups of other topics
   */
  MessageFeed subscribe(
      Object consumer,
      Caller caller,
      FeedRequest request,
      NamedSubscription subscription,
      boolean isNew) {
    if (isNew) {
      subscribers.requireNoOtherTopic(subscription);
    }
    GroupAddress group = subscribers.subscribe(caller, subscription, topic -> JmsPolicies.GROUP);
    MessageFeed feed = open(caller, request.ofGroup(group), false);
    subscribers.announce(consumer, group);
    if (isNew) {
      subscribers.replaceSelector(caller, subscription, group);
      subscribers.deleteEarlier(caller, subscription);
    }
    return feed;
  }

  /** Opens the temporary group of a subscription that is not durable. */
  MessageFeed join(Caller caller, FeedRequest request, GroupAddress group, UUID consumerId) {
    applications.require(caller, Capability.TOPIC_READ, group.topic());
    applications.require(caller, Capability.GROUP_MANAGE, group);
    applications.require(caller, Capability.GROUP_CONSUME, group);
    // A refused consumer must leave no group behind.
    feeds.requireContent(caller, request);
    temporary.join(caller, group, request.selectorText(), consumerId);
    return open(caller, request.ofGroup(group), false);
  }

  void unsubscribe(Caller caller, String clientId, String name) {
    subscriptionRemover.delete(
        caller, new SubscriptionRemover.Name(clientId, name, Identifiers.MAIN_DOMAIN));
  }

  /** Returns the end of a consumer's subscription. Any thread may run it, also after the stop. */
  Runnable leaving(Object consumer) {
    return subscribers.leaving(consumer);
  }

  TransactedOperation acknowledgement(Caller caller, Address source, String token) {
    DeliverySettlement delivery = DeliverySettlement.of(token);
    return source instanceof QueueAddress queue
        ? TransactedOperation.ofQueue(
            queues.acknowledgeAtCommit(caller, queue, delivery), null, false)
        : TransactedOperation.of(
            groups.acknowledge(caller, (GroupAddress) source, delivery),
            source,
            PreparedGroupWrites::of,
            false);
  }

  /** Returns the prepared commits that pin messages of a source. */
  Set<CommitId> pinning(Address source) {
    return prepared.pinning(
        source instanceof QueueAddress queue
            ? queueDirectory.require(queue).resource()
            : groupDirectory.require((GroupAddress) source).resource());
  }

  /** Returns those of some commits that have not ended. */
  Set<CommitId> stillPrepared(Set<CommitId> commits) {
    return prepared.existing(commits);
  }

  Address createTemporary(Caller caller, boolean isTopic) {
    Address any =
        isTopic ? TopicAddress.of(TemporaryNames.PREFIX) : QueueAddress.of(TemporaryNames.PREFIX);
    applications.require(caller, ResourceAutoCreator.manager(any), any);
    return temporary.create(caller, isTopic).address();
  }
}

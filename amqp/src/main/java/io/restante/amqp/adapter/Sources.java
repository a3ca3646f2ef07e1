package io.restante.amqp.adapter;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.amqp.Conditions;
import io.restante.amqp.resource.Addresses;
import io.restante.amqp.resource.Feed;
import io.restante.amqp.resource.Feeds;
import io.restante.amqp.resource.JmsPolicies;
import io.restante.amqp.resource.Subscribers;
import io.restante.database.TransactionRetry;
import io.restante.error.ErrorCode;
import io.restante.error.NotFoundException;
import io.restante.error.RestanteException;
import io.restante.identifier.Address;
import io.restante.mailbox.MailboxAddress;
import io.restante.pipeline.Decision;
import io.restante.queue.DeliverySettlement;
import io.restante.queue.QueueAddress;
import io.restante.queue.service.QueueCommands;
import io.restante.queue.service.QueueDirectory;
import io.restante.queue.store.QueueEntry;
import io.restante.resource.Temporary;
import io.restante.topic.GroupAddress;
import io.restante.topic.TopicAddress;
import io.restante.topic.group.GroupCommands;
import io.restante.topic.group.administration.Subscription;
import io.restante.topic.group.administration.TemporaryGroups;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;
import java.util.UUID;

/** The queues and groups from which applications receive. */
@ApplicationScoped
class Sources {

  @Inject private Applications applications;
  @Inject private Resources resources;
  @Inject private Feeds feeds;
  @Inject private Subscribers subscribers;
  @Inject private TemporaryGroups temporaryGroups;
  @Inject private QueueDirectory directory;
  @Inject private QueueCommands queues;
  @Inject private GroupCommands groups;
  @Inject private TransactionRetry retry;

  /** Opens a queue or a group. */
  Feed open(Caller caller, Address source, boolean isTemporary) {
    if (source instanceof MailboxAddress) {
      throw Conditions.unsupported(
          "JMS on the server cannot receive from a mailbox. Use the session bean Mailboxes.");
    }
    applications.require(
        caller,
        source instanceof QueueAddress ? Capability.QUEUE_CONSUME : Capability.GROUP_CONSUME,
        source);
    resources.ensure(caller, source, isTemporary);
    if (!isTemporary && feeds.isTemporary(source)) {
      throw new RestanteException(
          ErrorCode.FORBIDDEN,
          "Only the connection that has created a temporary queue receives from it.");
    }
    try {
      Feed feed = feeds.open(caller, source, false);
      feed.neverLinger();
      return feed;
    } catch (NotFoundException missing) {
      // Only a durable subscription or an address can name a group that is missing.
      throw new RestanteException(
          ErrorCode.NOT_FOUND,
          "%s does not exist. Create it. A durable subscription creates its group with the capabilities group:manage and topic:read."
              .formatted(Addresses.of(source)));
    }
  }

  /**
   * Opens the group of a durable subscription, until {@link #leaving}.
   *
   * @param consumer keeps the subscription while it is reachable
   */
  Feed subscribe(Caller caller, Subscription subscription, Object consumer, boolean isExclusive) {
    resources.ensure(caller, subscription.topic(), false);
    subscribers.enter(consumer, subscription, isExclusive);
    return open(
        caller, subscribers.subscribe(caller, subscription, topic -> JmsPolicies.GROUP), false);
  }

  void deleteEarlier(Caller caller, Subscription subscription) {
    subscribers.deleteEarlier(caller, subscription);
  }

  /** Opens the temporary group of a subscription that is not durable. */
  Feed subscribe(Caller caller, TopicAddress topic, UUID consumerId) {
    GroupAddress group = new GroupAddress(topic, Temporary.PREFIX + consumerId);
    applications.require(caller, Capability.TOPIC_READ, topic);
    applications.require(caller, Capability.GROUP_MANAGE, group);
    applications.require(caller, Capability.GROUP_CONSUME, group);
    resources.ensure(caller, topic, false);
    retry.run(() -> temporaryGroups.ensure(caller, group, JmsPolicies.GROUP));
    return open(caller, group, false);
  }

  /** Returns the end of a consumer's subscription. Any thread may run it, also after the stop. */
  Runnable leaving(Object consumer) {
    return subscribers.leaving(consumer);
  }

  OneItem acknowledgement(Caller caller, Address source, String token) {
    DeliverySettlement delivery = DeliverySettlement.of(token);
    return source instanceof QueueAddress queue
        ? OneItem.ofQueue(queues.acknowledgeAtCommit(caller, queue, delivery), null)
        : OneItem.of(groups.acknowledge(caller, (GroupAddress) source, delivery), source);
  }

  QueueAddress createTemporaryQueue(Caller caller) {
    applications.require(caller, Capability.QUEUE_MANAGE, QueueAddress.of(Temporary.PREFIX));
    return feeds.createTemporary(caller).address();
  }

  /** Extends a temporary queue or group, if it still exists. */
  void extend(Address temporary) {
    if (temporary instanceof GroupAddress group) {
      retry.run(() -> temporaryGroups.extend(group));
    } else {
      entry(temporary).ifPresent(feeds::extend);
    }
  }

  void delete(Caller creator, Address temporary) {
    if (temporary instanceof GroupAddress group) {
      retry.run(() -> temporaryGroups.delete(group, creator.principalId()));
    } else {
      entry(temporary).ifPresent(queue -> feeds.delete(creator, queue));
    }
  }

  private Optional<QueueEntry> entry(Address queue) {
    return Optional.ofNullable(
        Decision.from(() -> directory.require((QueueAddress) queue)).result());
  }
}

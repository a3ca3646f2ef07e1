package io.restante.protocol.resource;

import io.restante.access.Caller;
import io.restante.access.service.AccessControl;
import io.restante.engine.body.ProtectedContent;
import io.restante.engine.notification.ArrivalNotifier;
import io.restante.engine.notification.LargeReceiveRetry;
import io.restante.identifier.Address;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.service.EnvelopeReader;
import io.restante.mailbox.service.EnvelopeService;
import io.restante.platform.change.ChangeTracker;
import io.restante.platform.database.TransactionRetry;
import io.restante.platform.flush.FlushBarrier;
import io.restante.platform.time.ExpiryClock;
import io.restante.protocol.ErrorConditions;
import io.restante.queue.QueueAddress;
import io.restante.queue.selection.QueueBrowsers;
import io.restante.queue.selection.SelectorReceiveService;
import io.restante.queue.service.QueueDirectory;
import io.restante.queue.service.QueueService;
import io.restante.topic.GroupAddress;
import io.restante.topic.TopicAddress;
import io.restante.topic.group.GroupDirectory;
import io.restante.topic.group.GroupService;
import io.restante.topic.service.TopicReader;
import io.restante.topic.service.TopicService;
import io.restante.topic.store.TopicDirectory;
import io.restante.topic.store.TopicEntry;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;

/**
 * Opens the {@link MessageFeed} for a queue, group, topic or mailbox, and checks the grant of its
 * consumer.
 */
@ApplicationScoped
public class FeedFactory {
  @Inject private AccessControl access;
  @Inject private QueueService queues;
  @Inject private QueueDirectory queueDirectory;
  @Inject private SelectorReceiveService selected;
  @Inject private QueueBrowsers browsers;
  @Inject private TopicDirectory topicDirectory;
  @Inject private GroupDirectory groupDirectory;
  @Inject private LargeReceiveRetry large;
  @Inject private TopicService topics;
  @Inject private TopicReader events;
  @Inject private GroupService groups;
  @Inject private EnvelopeService envelopes;
  @Inject private ChangeTracker changes;
  @Inject private EnvelopeReader mail;
  @Inject private ArrivalNotifier arrivals;
  @Inject private TransactionRetry retry;
  @Inject private ProtectedContent protectedContent;
  @Inject private Clock clock;
  @Inject private ExpiryClock expiryClock;
  @Inject private FlushBarrier barrier;

  /** What the feeds use. */
  record Services(
      FeedFactory feeds,
      QueueService queues,
      SelectorReceiveService selected,
      QueueBrowsers browsers,
      LargeReceiveRetry large,
      TransactionRetry retry,
      FlushBarrier barrier,
      TopicService topics,
      TopicReader events,
      EnvelopeService envelopes,
      EnvelopeReader mail,
      ArrivalNotifier arrivals,
      ProtectedContent protectedContent,
      Clock clock,
      ExpiryClock expiryClock) {}

  /** Opens a source, if it exists and the caller may receive from it. */
  public MessageFeed open(Caller caller, FeedRequest request) {
    Services services =
        new Services(
            this,
            queues,
            selected,
            browsers,
            large,
            retry,
            barrier,
            topics,
            events,
            envelopes,
            mail,
            arrivals,
            protectedContent,
            clock,
            expiryClock);
    Address source = request.source();
    if (source instanceof TopicAddress topic) {
      TopicEntry entry = topics.requireReaderOfCurrent(caller, topic);
      requireContent(caller, request);
      return new TopicFeed(services, entry, request);
    }
    if (source instanceof MailboxAddress mailbox) {
      if (request.selector() != null) {
        throw ErrorConditions.unsupported(
            "An envelope has no headers, so a mailbox takes no selector.");
      }
      return new MailboxFeed(
          services, changes, mailbox, envelopes.requireReceiverOfCurrent(caller, mailbox));
    }
    if (source instanceof QueueAddress queue && request.browses()) {
      return new BrowserFeed(
          services, retry.call(() -> browsers.open(caller, queue, request.selector())));
    }
    MessageFeed feed =
        source instanceof QueueAddress queue
            ? new QueueFeed(services, queue, request)
            : new GroupFeed(groups, (GroupAddress) source, request, expiryClock);
    access.require(caller, feed.capability(), source);
    feed.readSettings();
    requireContent(caller, request);
    if (request.selector() != null) {
      requireSelectable(request);
    }
    return feed;
  }

  /**
   * Requires the grant for the protected parts of a queue, a topic or a group, if the receiver
   * needs complete messages. Each receive checks it again. Check the grant for the source first,
   * because this refusal shows that the source exists.
   */
  public void requireContent(Caller caller, FeedRequest request) {
    if (!request.complete()) {
      return;
    }
    if (request.source() instanceof QueueAddress queue) {
      protectedContent.requireReader(caller, queue, queueDirectory.require(queue).protection());
    } else {
      TopicAddress topic =
          request.source() instanceof GroupAddress group
              ? group.topic()
              : (TopicAddress) request.source();
      protectedContent.requireReader(caller, topic, topicDirectory.require(topic).protection());
    }
  }

  /** See {@link ArrivalNotifier#idleWait}. */
  public Duration idleWait(Duration pollInterval) {
    return arrivals.idleWait(pollInterval);
  }

  public boolean allows(Caller caller, MessageFeed feed) {
    return access.allows(caller, feed.capability(), feed.address());
  }

  /**
   * Requires that a source still exists, and that the caller still has its grant. Usually reads no
   * row.
   */
  public void require(Caller caller, MessageFeed feed) {
    requireGrant(caller, feed);
    switch (feed.address()) {
      case QueueAddress queue -> queueDirectory.require(queue);
      case TopicAddress topic -> topicDirectory.require(topic);
      case GroupAddress group -> groupDirectory.require(group);
      default -> envelopes.requireReceiver(caller, (MailboxAddress) feed.address());
    }
  }

  /** Requires that the caller still has its grant. */
  public void requireGrant(Caller caller, MessageFeed feed) {
    // This check reads no message, so the use of an admin grant needs no audit.
    if (!allows(caller, feed)) {
      access.require(caller, feed.capability(), feed.address());
    }
  }

  /** Checks a consumer that waits. The wait for a mailbox counts as a pull. */
  void checkWaiting(Caller caller, MessageFeed feed) {
    if (feed.address() instanceof MailboxAddress mailbox) {
      envelopes.requireWaitingReceiver(caller, mailbox);
    } else {
      require(caller, feed);
    }
  }

  /** A group has no place for an event that one of its consumers does not want. */
  private void requireSelectable(FeedRequest request) {
    if (request.source() instanceof GroupAddress group
        && !request.selectorText().equals(groups.settings(group).filter().selector())) {
      throw ErrorConditions.unsupported(
          "All consumers of a group get the same events. Set filter.selector of the group, or use a subscription.");
    }
  }
}

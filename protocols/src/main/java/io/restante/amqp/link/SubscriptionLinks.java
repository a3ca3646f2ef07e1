package io.restante.amqp.link;

import io.restante.defaults.JmsPolicies;
import io.restante.identifier.Address;
import io.restante.identifier.Identifiers;
import io.restante.protocol.resource.AmqpAddresses;
import io.restante.protocol.resource.FeedRequest;
import io.restante.protocol.resource.MessageFeed;
import io.restante.protocol.resource.SubscriberRegistry;
import io.restante.protocol.resource.SubscriptionRemover;
import io.restante.topic.GroupAddress;
import io.restante.topic.TopicAddress;
import io.restante.topic.WhenFull;
import io.restante.topic.group.administration.NamedSubscription;
import java.util.function.Function;
import org.apache.qpid.proton.amqp.Symbol;
import org.apache.qpid.proton.amqp.messaging.Source;
import org.apache.qpid.proton.amqp.messaging.TerminusDurability;
import org.apache.qpid.proton.amqp.messaging.TerminusExpiryPolicy;
import org.apache.qpid.proton.engine.Sender;

/** Opens the links of subscriptions that have a name, and the links that delete them. */
final class SubscriptionLinks {
  private final PeerConnection peer;
  private final DynamicDestinations temporary;

  /** The domain of the connection's last link. An unsubscribe names no domain. */
  private String domain = Identifiers.MAIN_DOMAIN;

  SubscriptionLinks(PeerConnection peer, DynamicDestinations temporary) {
    this.peer = peer;
    this.temporary = temporary;
  }

  /** Returns true if a source on a topic is a consumer group. */
  static boolean isNamed(Source source) {
    return TerminusFields.isDurable(source)
        || TerminusFields.has(source.getCapabilities(), TerminusFields.SHARED);
  }

  void noteUseOf(Address resource) {
    domain = resource.domain();
  }

  /**
   * Opens a link to the group of a subscription.
   *
   * @param request has the topic
   * @param link returns the link for the feed of the group
   */
  AmqpLink subscribe(Sender sender, FeedRequest request, Function<MessageFeed, AmqpLink> link) {
    Source wanted = (Source) sender.getRemoteSource();
    NamedSubscription subscription =
        new NamedSubscription(
            (TopicAddress) request.source(),
            clientId(sender, wanted.getCapabilities()),
            name(sender),
            request.selectorText(),
            TerminusFields.isDurable(wanted));
    SubscriberRegistry subscribers = peer.shared().subscribers();
    boolean isStrict = peer.shared().config().strictIds() || !subscription.isDurable();
    subscribers.enter(
        sender,
        subscription,
        isStrict ? SubscriberRegistry.Sharing.SAME : SubscriberRegistry.Sharing.ANY_TOPIC);
    try {
      return subscription.isDurable()
          ? link.apply(durable(sender, subscription, request))
          : temporary.join(subscription, group -> link.apply(open(request, (GroupAddress) group)));
    } catch (RuntimeException refused) {
      subscribers.leave(sender);
      throw refused;
    }
  }

  /**
   * Answers an attach without a source. The client then closes the link to delete the subscription.
   */
  AmqpLink unsubscribe(Sender sender) {
    SubscriptionRemover.Name name =
        new SubscriptionRemover.Name(
            clientId(sender, sender.getRemoteDesiredCapabilities()), name(sender), domain);
    GroupAddress group = peer.shared().unsubscribes().find(peer.caller(), name).get(0);
    Source answer = new Source();
    answer.setAddress(AmqpAddresses.of(group.topic()));
    answer.setDurable(TerminusDurability.UNSETTLED_STATE);
    answer.setExpiryPolicy(TerminusExpiryPolicy.NEVER);
    answer.setCapabilities(TerminusFields.TOPIC);
    sender.setSource(answer);
    sender.setTarget(sender.getRemoteTarget());
    return new UnsubscribeLink(peer, sender, name, group);
  }

  private MessageFeed durable(Sender sender, NamedSubscription subscription, FeedRequest request) {
    SubscriberRegistry subscribers = peer.shared().subscribers();
    if (peer.shared().config().strictIds()) {
      subscribers.requireNoOtherTopic(subscription);
    }
    // The groups of other topics keep the limits on which released programs rely.
    GroupAddress group =
        subscribers.subscribe(
            peer.caller(),
            subscription,
            topic ->
                topic.whenFull() == WhenFull.DROP_FINISHED
                    ? JmsPolicies.GROUP
                    : JmsPolicies.GROUP_OF_OTHER_TOPIC);
    // A link that is refused must change nothing, so the feed is opened first.
    MessageFeed feed = open(request, group);
    Source wanted = (Source) sender.getRemoteSource();
    if (subscription.clientId() != null
        && !TerminusFields.has(wanted.getCapabilities(), TerminusFields.SHARED)) {
      peer.claimClientIdIn(group.domain());
    }
    subscribers.announce(sender, group);
    subscribers.replaceSelector(peer.caller(), subscription, group);
    if (peer.shared().config().strictIds()) {
      subscribers.deleteEarlier(peer.caller(), subscription);
    }
    return feed;
  }

  private MessageFeed open(FeedRequest request, GroupAddress group) {
    return peer.shared().feeds().open(peer.caller(), request.ofGroup(group));
  }

  /** Qpid JMS adds a number to the name of each further link of a shared subscription. */
  private static String name(Sender sender) {
    return sender.getName().replaceFirst("(?s)\\|.*", "");
  }

  private static String clientId(Sender sender, Symbol[] capabilities) {
    return TerminusFields.has(capabilities, TerminusFields.GLOBAL)
        ? null
        : sender.getSession().getConnection().getRemoteContainer();
  }
}

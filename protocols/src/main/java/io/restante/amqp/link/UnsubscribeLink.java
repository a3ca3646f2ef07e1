package io.restante.amqp.link;

import io.restante.protocol.ErrorConditions;
import io.restante.protocol.resource.AmqpAddresses;
import io.restante.protocol.resource.SubscriptionRemover;
import io.restante.topic.GroupAddress;
import org.apache.qpid.proton.engine.Delivery;
import org.apache.qpid.proton.engine.EndpointState;
import org.apache.qpid.proton.engine.Sender;

/**
 * A link to a durable subscription, by its name alone. It gets no messages. Its close deletes the
 * subscription.
 */
final class UnsubscribeLink extends AmqpLink {
  private final SubscriptionRemover.Name name;
  private final GroupAddress group;

  UnsubscribeLink(
      PeerConnection peer, Sender sender, SubscriptionRemover.Name name, GroupAddress group) {
    super(peer, sender);
    this.name = name;
    this.group = group;
  }

  @Override
  void onDelivery(Delivery delivery) {}

  @Override
  void onFlow() {
    detach(
        ErrorConditions.of(
            ErrorConditions.unsupported(
                "A receiver needs a source. A link without one can only unsubscribe.")));
  }

  @Override
  void work() {}

  /** A detach without {@code closed}, and the end of the session, keep the subscription. */
  @Override
  void stop(LinkEndCause cause) {
    if (endpoint().getRemoteState() == EndpointState.CLOSED) {
      try {
        peer.shared().unsubscribes().delete(peer.caller(), name);
      } catch (RuntimeException failure) {
        endpoint().setCondition(ErrorConditions.of(ErrorConditions.refusal(failure)));
      }
    }
  }

  @Override
  boolean isIdle() {
    return true;
  }

  @Override
  LinkReport report() {
    return new LinkReport("RECEIVER", AmqpAddresses.of(group), 0, 0);
  }
}

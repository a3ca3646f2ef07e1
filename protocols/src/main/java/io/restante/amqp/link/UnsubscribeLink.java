package io.restante.amqp.link;

import io.restante.protocol.Conditions;
import io.restante.protocol.resource.Addresses;
import io.restante.protocol.resource.Unsubscribes;
import io.restante.topic.GroupAddress;
import org.apache.qpid.proton.engine.Delivery;
import org.apache.qpid.proton.engine.EndpointState;
import org.apache.qpid.proton.engine.Sender;

/**
 * A link to a durable subscription, by its name alone. It gets no messages. Its close deletes the
 * subscription.
 */
final class UnsubscribeLink extends AmqpLink {
  private final Unsubscribes.Name name;
  private final GroupAddress group;

  UnsubscribeLink(Peer peer, Sender sender, Unsubscribes.Name name, GroupAddress group) {
    super(peer, sender);
    this.name = name;
    this.group = group;
  }

  @Override
  void onDelivery(Delivery delivery) {}

  @Override
  void onFlow() {
    detach(
        Conditions.of(
            Conditions.unsupported(
                "A receiver needs a source. A link without one can only unsubscribe.")));
  }

  @Override
  void work() {}

  /** A detach without {@code closed}, and the end of the session, keep the subscription. */
  @Override
  void stop(Ending ending) {
    if (endpoint().getRemoteState() == EndpointState.CLOSED) {
      try {
        peer.shared().unsubscribes().delete(peer.caller(), name);
      } catch (RuntimeException failure) {
        endpoint().setCondition(Conditions.of(Conditions.refusal(failure)));
      }
    }
  }

  @Override
  boolean isIdle() {
    return true;
  }

  @Override
  LinkReport report() {
    return new LinkReport("RECEIVER", Addresses.of(group), 0, 0);
  }
}

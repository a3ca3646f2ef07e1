package io.restante.artemis;

import org.apache.activemq.artemis.api.core.RoutingType;
import org.apache.activemq.artemis.core.server.ActiveMQServer;
import org.apache.activemq.artemis.core.server.Queue;

/**
 * A queue or subscription of Artemis, with its counters at one moment.
 *
 * @param name the core name, such as {@code jms.queue.orders}
 * @param messages includes scheduled, paged and unacknowledged messages
 * @param peerBrokerId the broker of a cluster for which the messages wait, or null
 */
public record BrokerQueue(
    String broker,
    String name,
    String address,
    boolean isSubscription,
    long messages,
    int consumers,
    String peerBrokerId) {

  static BrokerQueue of(ActiveMQServer broker, Queue queue) {
    return new BrokerQueue(
        broker.getConfiguration().getName(),
        queue.getName().toString(),
        queue.getAddress().toString(),
        queue.getRoutingType() == RoutingType.MULTICAST,
        queue.getMessageCount(),
        queue.getConsumerCount(),
        EmbeddedBrokers.peerOf(broker, queue).orElse(null));
  }
}

package io.restante.artemis;

import org.apache.activemq.artemis.api.core.RoutingType;
import org.apache.activemq.artemis.core.server.Queue;

/**
 * A queue or subscription of Artemis, with its counters at one moment.
 *
 * @param name the core name, such as {@code jms.queue.orders}
 * @param messages includes scheduled, paged and unacknowledged messages
 */
public record BrokerQueue(
    String broker,
    String name,
    String address,
    boolean isSubscription,
    long messages,
    int consumers) {

  static BrokerQueue of(String broker, Queue queue) {
    return new BrokerQueue(
        broker,
        queue.getName().toString(),
        queue.getAddress().toString(),
        queue.getRoutingType() == RoutingType.MULTICAST,
        queue.getMessageCount(),
        queue.getConsumerCount());
  }
}

package io.restante.artemis;

import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.activemq.artemis.core.postoffice.Binding;
import org.apache.activemq.artemis.core.postoffice.BindingType;
import org.apache.activemq.artemis.core.postoffice.PostOffice;
import org.apache.activemq.artemis.core.server.ActiveMQServer;
import org.apache.activemq.artemis.core.server.Queue;

/** Finds the Artemis brokers in this process, and the queues that applications have in them. */
final class EmbeddedBrokers {

  /** The addresses of {@code 70-messaging.cli}. */
  private static final String OWN_PREFIX = "jms.queue.restante.";

  private EmbeddedBrokers() {}

  /** Returns the active brokers by their names in WildFly. A reload replaces them. */
  static SortedMap<String, ActiveMQServer> running() {
    SortedMap<String, ActiveMQServer> brokers = new TreeMap<>();
    for (Object service : MessagingServices.brokers()) {
      ActiveMQServer broker = (ActiveMQServer) service;
      if (broker.isActive()) {
        brokers.put(broker.getConfiguration().getName(), broker);
      }
    }
    return brokers;
  }

  /**
   * Returns the queues of applications, and those in which messages wait for another broker of a
   * cluster, in no order. Reads only counters in memory.
   */
  static Stream<BrokerQueue> queues() {
    return running().values().stream()
        .flatMap(broker -> queuesOf(broker).map(queue -> BrokerQueue.of(broker, queue)));
  }

  /**
   * Returns the id of the broker to which a store-and-forward queue passes its messages. Only the
   * name tells it, because Artemis has no bridge for a peer that was down at its start.
   */
  static Optional<String> peerOf(ActiveMQServer broker, Queue queue) {
    String name = queue.getName().toString();
    return name.startsWith(broker.getInternalNamingPrefix() + "sf.")
        ? Optional.of(name.substring(name.lastIndexOf('.') + 1))
        : Optional.empty();
  }

  /** Returns false for temporary queues, and for those of Restante and of Artemis itself. */
  static boolean isOfApplications(Queue queue) {
    return !queue.isTemporary()
        && !queue.isInternalQueue()
        && !isOwnAddress(queue.getAddress().toString());
  }

  static boolean isOwnAddress(String address) {
    return address.startsWith(OWN_PREFIX);
  }

  /** A broker that has stopped since {@link #running} has no post office. */
  private static Stream<Queue> queuesOf(ActiveMQServer broker) {
    return Stream.ofNullable(broker.getPostOffice())
        .flatMap(PostOffice::getAllBindings)
        .filter(binding -> binding.getType() == BindingType.LOCAL_QUEUE)
        .map(Binding::getBindable)
        .map(Queue.class::cast)
        .filter(
            queue ->
                peerOf(broker, queue).isPresent()
                    ? queue.getMessageCount() > 0
                    : isOfApplications(queue));
  }
}

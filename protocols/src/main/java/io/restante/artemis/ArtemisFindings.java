package io.restante.artemis;

import io.restante.adapter.ArtemisCheck;
import io.restante.identifier.Address;
import io.restante.monitoring.overview.ArtemisOverview;
import io.restante.node.ThisNode;
import io.restante.platform.config.ProcessState;
import io.restante.protocol.resource.ResourceAutoCreator;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.jboss.logging.Logger;

/**
 * Reports the messages that wait in this node's Artemis. While Restante is the server's default for
 * JMS, this covers all queues. Otherwise it covers the queues whose MDBs receive from Restante.
 * {@link SendGuards} keep further messages out of them.
 */
@ApplicationScoped
public class ArtemisFindings implements ArtemisCheck {

  // The category is released, so it differs from the name of the class.
  private static final Logger LOG = Logger.getLogger("io.restante.amqp.adapter.LocalEngine");

  @Inject private ArtemisOverview overview;
  @Inject private ThisNode node;
  @Inject private ResourceAutoCreator resources;

  private final UnconsumedQueues unconsumed = new UnconsumedQueues(LOG::warn);
  private final QueueSelectors selectors = new QueueSelectors();

  private volatile SendGuards guards;

  @Override
  public void start(Predicate<Address> hasBean, Executor executor) {
    guards =
        new SendGuards(
            hasBean, resource -> isDefault() && !resources.isMissing(resource), executor);
    guardBrokers();
  }

  @Override
  public void stop() {
    guards.stop();
  }

  private void guardBrokers() {
    try {
      guards.cover(EmbeddedBrokers.running().values());
    } catch (IllegalStateException unknownServer) {
      // The start has warned of the missing internals, and JMS works without them.
      LOG.debug("The brokers cannot be guarded.", unknownServer);
    }
  }

  @Override
  public void check(Set<String> queuesOfBeans) {
    guardBrokers();
    // In a start or a suspension, the MDBs that stay on Artemis have no consumers.
    if (ProcessState.isSuspended()) {
      return;
    }
    boolean isDefault = isDefault();
    Predicate<BrokerQueue> isCovered =
        queue ->
            isDefault
                || queue.peerBrokerId() != null
                || queuesOfBeans.contains(withoutPrefix(queue.name()));
    Stream<BrokerQueue> queues =
        isDefault || !queuesOfBeans.isEmpty()
            ? EmbeddedBrokers.queues().filter(isCovered)
            : Stream.empty();
    overview.replace(unconsumed.update("nodes/" + node.name(), queues));
  }

  @Override
  public void requireNoSelector(String queue) {
    selectors.requireNone(queue);
  }

  static String withoutPrefix(String queue) {
    return queue.replaceFirst("^jms[.]queue[.]", "");
  }

  /** Asks JNDI, because role-based access control can hide the management model. */
  @SuppressWarnings("BanJNDI") // The name is a constant.
  private static boolean isDefault() {
    try {
      Object factory = InitialContext.doLookup("java:jboss/DefaultJMSConnectionFactory");
      return factory != null && factory.getClass().getName().startsWith("io.restante.jms.");
    } catch (NamingException unbound) {
      return false;
    }
  }
}

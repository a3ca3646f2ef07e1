package io.restante.artemis;

import io.restante.adapter.ArtemisCheck;
import io.restante.artemis.MessagingServices.QueueDefinition;
import io.restante.identifier.Identifiers;
import io.restante.monitoring.overview.ArtemisOverview;
import io.restante.node.ThisNode;
import io.restante.platform.config.ProcessState;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.jboss.logging.Logger;

/**
 * Reports the messages that wait in this node's Artemis, and the selectors of queue definitions,
 * which Restante ignores. While Restante is the server's default for JMS, this covers all queues.
 * Otherwise it covers the queues whose MDBs receive from Restante.
 */
@ApplicationScoped
public class ArtemisFindings implements ArtemisCheck {

  // The category is released, so it differs from the name of the class.
  private static final Logger LOG = Logger.getLogger("io.restante.amqp.adapter.LocalEngine");

  private static final int MAX_SELECTORS = 1_000;

  @Inject private ArtemisOverview overview;
  @Inject private ThisNode node;

  private final UnconsumedQueues unconsumed = new UnconsumedQueues(LOG::warn);
  private Set<QueueDefinition> selectors = Set.of();

  @Override
  public void check(Set<String> queuesOfBeans) {
    // In a start or a suspension, the MDBs that stay on Artemis have no consumers.
    if (ProcessState.isSuspended()) {
      return;
    }
    boolean isDefault = isDefault();
    if (!isDefault && queuesOfBeans.isEmpty()) {
      report(Stream.empty(), Stream.empty());
      return;
    }
    Predicate<String> isCovered =
        name -> isDefault || queuesOfBeans.contains(name.replaceFirst("^jms[.]queue[.]", ""));
    report(
        EmbeddedBrokers.queues()
            .filter(queue -> queue.peerBrokerId() != null || isCovered.test(queue.name())),
        MessagingServices.queueDefinitions().stream()
            .filter(queue -> isCovered.test(queue.name())));
  }

  private void report(Stream<BrokerQueue> queues, Stream<QueueDefinition> definitions) {
    Set<QueueDefinition> before = selectors;
    selectors =
        definitions
            .filter(queue -> !queue.selector().isBlank())
            .limit(MAX_SELECTORS)
            .collect(Collectors.toSet());
    for (QueueDefinition queue : selectors) {
      if (!before.contains(queue)) {
        LOG.warnf(
            "The definition of the queue %s has the selector %s. Artemis drops the messages that do not match, but Restante delivers all. Filter in the sender or the consumer, and remove the selector.",
            Identifiers.quote(queue.name()), Identifiers.quote(queue.selector()));
      }
    }
    overview.replace(unconsumed.update("nodes/" + node.name(), queues));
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

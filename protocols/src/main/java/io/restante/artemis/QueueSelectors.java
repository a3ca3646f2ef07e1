package io.restante.artemis;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import io.restante.artemis.MessagingServices.QueueDefinition;
import io.restante.identifier.Identifiers;
import io.restante.protocol.ErrorConditions;
import java.time.Duration;
import java.util.Optional;
import org.jboss.logging.Logger;

/**
 * Refuses the consumers of a queue whose definition in WildFly has a selector. Artemis drops the
 * messages that do not match. Restante keeps all, so the consumer would get messages that it has
 * excluded.
 */
final class QueueSelectors {
  private static final Logger LOG = Logger.getLogger(QueueSelectors.class);

  /** A search reads all services of the server, and some frameworks open a consumer per message. */
  private final LoadingCache<String, Optional<String>> selectors =
      Caffeine.newBuilder()
          .maximumSize(10_000)
          .expireAfterWrite(Duration.ofSeconds(2))
          .build(QueueSelectors::search);

  void requireNone(String queue) {
    Optional<String> selector = selectors.get(queue);
    if (selector.isPresent()) {
      throw ErrorConditions.unsupported(
          "The definition of the queue %s has the selector %s, which only Artemis applies. Remove it, and filter in the sender or with a selector of the consumer."
              .formatted(Identifiers.quote(queue), Identifiers.quote(selector.get())));
    }
  }

  private static Optional<String> search(String queue) {
    try {
      return MessagingServices.queueDefinitions().stream()
          .filter(definition -> ArtemisFindings.withoutPrefix(definition.name()).equals(queue))
          .map(QueueDefinition::selector)
          .filter(selector -> !selector.isBlank())
          .findFirst();
    } catch (IllegalStateException unknownServer) {
      // The start has warned of the missing internals, and JMS works without them.
      LOG.debug("The definitions of queues cannot be read.", unknownServer);
      return Optional.empty();
    }
  }
}

package io.restante.amqp.link;

import io.restante.engine.body.AmqpMessage;
import io.restante.engine.selector.PublisherIdentity;
import io.restante.engine.selector.Selector;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Pattern;
import org.apache.qpid.proton.engine.Link;

/** Marks the events of a connection, so that its receivers with {@code noLocal} can skip them. */
final class NoLocalFilter {

  /** Qpid JMS makes such a container id for a connection without a client id. */
  private static final Pattern GENERATED_CONTAINER_ID = Pattern.compile("ID:[0-9a-f-]{36}:\\d+");

  /** Null until the connection has such a receiver. Other events stay as they were sent. */
  private String connectionId;

  /** Returns the selector of a receiver with {@code noLocal}. */
  Selector skippedBy(Link link, Selector selector, boolean isDurable) {
    if (connectionId == null) {
      connectionId = UUID.randomUUID().toString();
    }
    return PublisherIdentity.skipping(
        selector, isDurable, isDurable ? container(link) : connectionId);
  }

  /** A durable subscription also skips what its client publishes while it has no receiver. */
  PublisherIdentity publisherOf(Link link, AmqpMessage message) {
    String container = container(link);
    return connectionId != null
            || (message.isOfJms() && !GENERATED_CONTAINER_ID.matcher(container).matches())
        ? new PublisherIdentity(container, connectionId)
        : PublisherIdentity.UNKNOWN;
  }

  private static String container(Link link) {
    return Objects.toString(link.getSession().getConnection().getRemoteContainer(), "");
  }
}

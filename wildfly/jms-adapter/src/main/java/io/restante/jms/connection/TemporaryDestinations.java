package io.restante.jms.connection;

import io.restante.jms.server.ServerState;
import io.restante.jms.spi.OwnResource;
import io.restante.jms.spi.Refusal;
import io.restante.jms.spi.Registry;
import jakarta.jms.JMSException;
import jakarta.jms.ResourceAllocationException;
import java.util.HashMap;
import java.util.Map;

/**
 * Creates and deletes the temporary queues and topics of one connection, and limits their number.
 * The lock of the connection guards this object.
 */
final class TemporaryDestinations {
  private static final int MAX_DESTINATIONS = 100;

  private final String user;

  /** Each temporary destination has an owner of its own in the registry. */
  private final Map<String, Object> owners = new HashMap<>();

  TemporaryDestinations(String user) {
    this.user = user;
  }

  /** Creates a queue or a topic, and returns its name. */
  String create(boolean isTopic) throws JMSException {
    if (owners.size() >= MAX_DESTINATIONS) {
      throw new ResourceAllocationException(
          "A connection may have at most " + MAX_DESTINATIONS + " temporary queues and topics.",
          "RESOURCE_EXHAUSTED");
    }
    try {
      OwnResource created =
          ServerState.afterStart(() -> Registry.engine().createTemporary(user, isTopic));
      Registry.keep(owners.computeIfAbsent(created.name(), same -> new Object()), created);
      return created.name();
    } catch (Refusal refusal) {
      throw JmsExceptions.of(refusal);
    }
  }

  boolean contains(String name) {
    return owners.containsKey(name);
  }

  void delete(String name) {
    Object owner = owners.remove(name);
    if (owner != null) {
      Registry.deleteTemporary(owner, user);
    }
  }

  void deleteAll() {
    owners.values().forEach(owner -> Registry.deleteTemporary(owner, user));
    owners.clear();
  }
}

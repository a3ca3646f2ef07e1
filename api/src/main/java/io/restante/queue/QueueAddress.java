package io.restante.queue;

import io.restante.identifier.Address;
import io.restante.identifier.Identifiers;

/**
 * The address of a queue.
 *
 * @param domain the name of the domain
 * @param queue the name of the queue in the domain
 */
public record QueueAddress(String domain, String queue) implements Address {
  public QueueAddress {
    Identifiers.require("domain", domain);
    Identifiers.require("queue", queue);
  }

  /** Returns the name of the queue in grants, such as {@code queues/orders}. */
  @Override
  public String resource() {
    return "queues/" + queue;
  }

  /** Returns the address of a queue in the domain {@code main}. */
  public static QueueAddress of(String queue) {
    return new QueueAddress(Identifiers.MAIN_DOMAIN, queue);
  }
}

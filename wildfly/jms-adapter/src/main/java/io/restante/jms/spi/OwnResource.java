package io.restante.jms.spi;

import java.util.UUID;

/**
 * A queue, topic or group that exists as long as its owner.
 *
 * @param consumerId null, unless it is a group
 */
public record OwnResource(String address, UUID consumerId) {

  /** Returns the name of the queue or topic. */
  public String name() {
    return address.substring(address.lastIndexOf('/') + 1);
  }
}

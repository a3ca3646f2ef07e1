package io.restante.topic.service;

import io.restante.access.Capability;
import io.restante.access.service.AuthorizationCheck;
import io.restante.topic.TopicAddress;

/**
 * A request to remove the events of a topic up to a position.
 *
 * @param through the position of the last event to remove
 * @param expectedGeneration the generation that the topic must have, or null
 * @param upToNeeded whether the purge stops before the first event that a group needs
 * @param force whether events are removed that a group needs. Only for administrators
 */
public record TopicPurge(long through, Long expectedGeneration, boolean upToNeeded, boolean force) {

  /**
   * Returns the grants that this purge needs. An administrator who purges does not read the events.
   */
  public AuthorizationCheck authorization(TopicAddress address) {
    return (access, caller) -> {
      access.require(caller, force ? Capability.ADMIN : Capability.TOPIC_MANAGE, address);
      if (!access.allows(caller, Capability.TOPIC_READ, address)) {
        access.require(caller, Capability.TOPIC_READ, address);
      }
    };
  }

  /** Returns the detail for the audit record. */
  public String describe(Purged result) {
    return "%d events through %d".formatted(result.events(), through);
  }
}

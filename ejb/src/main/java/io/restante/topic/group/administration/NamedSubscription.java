package io.restante.topic.group.administration;

import io.restante.access.service.TemporaryNames;
import io.restante.engine.selector.PublisherIdentity;
import io.restante.identifier.Identifiers;
import io.restante.identifier.JmsNames;
import io.restante.platform.keys.Sha256;
import io.restante.topic.GroupAddress;
import io.restante.topic.TopicAddress;
import java.util.Optional;

/**
 * A durable or shared JMS subscription, and the names of the consumer group that may serve it. Its
 * client id and its name identify it in a domain.
 *
 * @param clientId null if all clients share the subscription
 * @param selector null for all events
 * @param isDurable false for a shared subscription that ends with its last consumer
 */
public record NamedSubscription(
    TopicAddress topic, String clientId, String name, String selector, boolean isDurable) {

  /** Returns the identity as it is stored. It does not depend on the name of the topic. */
  public byte[] mark() {
    return Sha256.of((isDurable ? "" : "/") + topic.domain() + afterDomain(clientId, name));
  }

  /**
   * Returns true if either this subscription or a stored selector has {@code noLocal}, not both.
   */
  public boolean changesNoLocal(String storedSelector) {
    return PublisherIdentity.isNamedIn(selector) != PublisherIdentity.isNamedIn(storedSelector);
  }

  /** Returns the text that follows the name of the domain in the mark. */
  static String afterDomain(String clientId, String name) {
    return (clientId == null ? " " : " " + clientId.length() + ":" + clientId) + "/" + name;
  }

  static String usualName(String clientId, String name) {
    return clientId == null ? name : clientId + "." + name;
  }

  /** Returns the group of a subscription that is not durable. */
  public GroupAddress temporaryGroup() {
    return uniqueGroup(TemporaryNames.PREFIX);
  }

  /** Returns the group with the usual name, if that is valid. Another subscription may have it. */
  Optional<GroupAddress> usualGroup() {
    String usual = usualName(clientId, name);
    return Identifiers.isValid(usual)
            && usual.length() <= GroupAddress.LONGEST_NAME
            && !usual.matches("[.]{1,2}")
        ? Optional.of(new GroupAddress(topic, usual))
        : Optional.empty();
  }

  /** Returns the group with a name that no other subscription has. */
  GroupAddress uniqueGroup() {
    return uniqueGroup("");
  }

  private GroupAddress uniqueGroup(String prefix) {
    return new GroupAddress(
        topic,
        JmsNames.hashed(prefix + usualName(clientId, name), mark(), GroupAddress.LONGEST_NAME));
  }
}

package io.restante.topic;

import io.restante.error.ValidationFailedException;
import io.restante.identifier.Address;
import io.restante.identifier.Identifiers;

/**
 * The address of a topic.
 *
 * @param domain the name of the domain
 * @param topic the name of the topic in the domain, an identifier of at most 60 characters
 */
public record TopicAddress(String domain, String topic) implements Address {
  private static final int LONGEST_NAME = 60;

  /**
   * @throws ValidationFailedException if a name is not valid
   */
  public TopicAddress {
    Identifiers.require("domain", domain);
    Identifiers.require("topic", topic, LONGEST_NAME);
  }

  /** Returns the name of the topic in grants, such as {@code topics/orders}. */
  @Override
  public String resource() {
    return "topics/" + topic;
  }

  /** Returns the address of a topic in the domain {@code main}. */
  public static TopicAddress of(String topic) {
    return new TopicAddress(Identifiers.MAIN_DOMAIN, topic);
  }
}

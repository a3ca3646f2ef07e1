package io.restante.jms.spi;

import java.util.UUID;

/**
 * What a consumer wants to receive.
 *
 * @param user the name of a principal, or null for the default
 * @param subscription null, unless the consumer has a subscription with a name
 * @param selector null for all messages
 * @param browses whether the consumer only reads the messages of a queue
 * @param consumerId the same for each engine, so that a new engine finds the temporary group
 * @param isNew whether its subscription takes its selector, and loses the groups of other topics
 */
public record SourceRequest(
    String user,
    Place place,
    Named subscription,
    String selector,
    boolean browses,
    UUID consumerId,
    boolean isNew) {

  /**
   * A subscription that is durable, shared or both.
   *
   * @param clientId may be null
   */
  public record Named(String clientId, String name, boolean isDurable, boolean isShared) {}

  /** Returns the request of a new consumer. */
  public static SourceRequest ofConsumer(
      String user, Place place, Named subscription, String selector) {
    return new SourceRequest(user, place, subscription, selector, false, UUID.randomUUID(), true);
  }

  public static SourceRequest ofBrowser(String user, Place place, String selector) {
    return new SourceRequest(user, place, null, selector, true, UUID.randomUUID(), true);
  }

  /**
   * Returns the request for a consumer that continues. It changes no durable subscription, because
   * another node may already run a later version of the application.
   */
  public SourceRequest continued() {
    return new SourceRequest(user, place, subscription, selector, browses, consumerId, false);
  }
}

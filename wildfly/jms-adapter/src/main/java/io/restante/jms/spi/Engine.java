package io.restante.jms.spi;

/**
 * The part of Restante that stores messages. Each method throws a {@link Refusal} if it fails. A
 * {@code user} is the name of a principal, or null for the default.
 */
public interface Engine {

  /**
   * The key of a resource that marks the transaction of a local session. It has no rows of an
   * application.
   */
  String LOCAL_TRANSACTION = "io.restante.jms.local-transaction";

  /**
   * Stores a message with the commit of the thread's transaction, or at once if it has none. The
   * consumers of its connection may skip it: see {@link #withoutLocal}. Each id may be null.
   */
  void send(String user, Place target, byte[] message, String clientId, String connectionId);

  /**
   * Returns a selector that also skips the consumer's own events.
   *
   * @param selector may be null
   * @param id the client id if the subscription is durable, and otherwise that of the connection
   */
  String withoutLocal(String selector, boolean isDurable, String id);

  /** Opens a source for one consumer. Creates the resources that are missing. */
  Source open(SourceRequest request);

  /** Requires that a selector is valid. It may be null. */
  void requireSelector(String selector);

  /** Requires that a principal has this name. */
  void requireUser(String user);

  /** Deletes a durable subscription. The client id may be null. */
  void unsubscribe(String user, String clientId, String name);

  /** Creates a temporary queue or topic. */
  OwnResource createTemporary(String user, boolean isTopic);

  /**
   * Deletes a temporary resource, unless it is a group with another consumer. After a failure, it
   * is deleted when its time is over.
   */
  void deleteTemporary(String user, OwnResource resource);

  /** Returns how many deliveries all beans together may run. */
  int slots();
}

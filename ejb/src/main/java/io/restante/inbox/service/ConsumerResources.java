package io.restante.inbox.service;

import io.restante.inbox.InboxScope;

/**
 * Tells the inbox about the brokers and databases in the transactions of its consumers. A higher
 * layer implements it, which sees the resources of a transaction.
 */
public interface ConsumerResources {
  /** Returns true if the thread's transaction acknowledges a message of Artemis for an MDB. */
  boolean isDeliveryOfArtemis();

  /** Notes at the end of the thread's transaction which datasources the scope's consumer uses. */
  void watch(InboxScope scope);

  /** Returns true if a database has caused a failure, and not its message. May ask databases. */
  boolean isOutage(InboxScope scope, Throwable failure);
}

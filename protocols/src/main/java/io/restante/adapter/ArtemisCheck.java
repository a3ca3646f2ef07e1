package io.restante.adapter;

import java.util.Set;

/** Looks for messages and selectors that stay in Artemis. */
public interface ArtemisCheck {

  /**
   * Checks the brokers, given the queues whose MDBs receive from Restante. The engine calls this
   * periodically, and the calls never overlap.
   */
  void check(Set<String> queuesOfBeans);

  /**
   * Checks the queue of a new consumer.
   *
   * @throws io.restante.error.RestanteException if its definition has a selector
   */
  void requireNoSelector(String queue);
}

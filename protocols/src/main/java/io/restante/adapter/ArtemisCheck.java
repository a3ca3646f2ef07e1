package io.restante.adapter;

import java.util.Set;

/** Looks for messages and selectors that stay in Artemis. The engine runs it periodically. */
public interface ArtemisCheck {

  /** Checks the brokers, given the queues whose MDBs receive from Restante. Calls never overlap. */
  void check(Set<String> queuesOfBeans);
}

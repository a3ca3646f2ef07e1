package io.restante.adapter;

import io.restante.identifier.Address;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Predicate;

/** Looks for messages and selectors that stay in Artemis, and refuses sends that would stay. */
public interface ArtemisCheck {

  /**
   * Lets the brokers refuse the sends whose consumers receive from Restante.
   *
   * @param hasBean whether an MDB of this node receives from a queue or topic. Must not wait
   * @param executor runs look-ups in the database
   */
  void start(Predicate<Address> hasBean, Executor executor);

  /** Lets the brokers take each send again. */
  void stop();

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

package io.restante.queue.deadletter;

import io.restante.access.Caller;
import io.restante.engine.deadletter.DeadLetterRouting;
import io.restante.error.NotFoundException;
import io.restante.queue.QueueAddress;
import io.restante.queue.QueuePolicy;
import io.restante.queue.store.QueueEntry;
import io.restante.queue.store.QueueStore;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/**
 * Checks the callers of actions that may move more messages of a queue to its dead-letter queue or
 * expiry queue. Such an action changes the policy, or holds messages back so that they may expire.
 * {@link DeadLetterRouting} has the reason for the check.
 */
@ApplicationScoped
public class QueueDeadLetterGuard {
  private static final String CHANGE = "This change";

  @Inject private DeadLetterRouting routes;
  @Inject private QueueStore queues;

  /** Returns a queue as the source of its routes. */
  public static DeadLetterRouting.Source source(QueueEntry queue) {
    return new DeadLetterRouting.Source(
        queue.resource(), queue.address(), queue.address(), queue.protection());
  }

  /**
   * Checks the routes that get more messages after the change of a locked queue.
   *
   * @param uncovers whether the change removes a protection, which may have stopped the routes
   */
  public void requireForChange(
      Caller caller, DeadLetterRouting.Source queue, QueuePolicyChange change, boolean uncovers) {
    String dead = change.after().deadLetterQueue();
    String expired = QueuePolicyChange.expiryTarget(change.after());
    if (uncovers || change.movesParked()) {
      routes.requireNoDisclosureOfParked(caller, queue, dead, CHANGE);
      routes.requireNoDisclosureOfParked(caller, queue, expired, CHANGE);
      return;
    }
    if (change.failsMore()) {
      routes.requireNoDisclosure(caller, queue, dead, CHANGE);
    }
    if (change.expiresMore()) {
      routes.requireNoDisclosure(caller, queue, expired, CHANGE);
    }
  }

  /** Checks an action that holds messages back, so that they may expire. */
  public void requireForDelay(Caller caller, QueueEntry queue, QueuePolicy policy, String action) {
    routes.requireNoDisclosure(
        caller, source(queue), QueuePolicyChange.expiryTarget(policy), action);
  }

  /** Does the same with the policy that the caller's transaction reads. */
  public void requireForDelay(Caller caller, QueueAddress address, String action) {
    QueueEntry queue = queues.find(address).orElseThrow(NotFoundException::new);
    requireForDelay(
        caller, queue, queues.read(queue).orElseThrow(NotFoundException::new).policy(), action);
  }
}

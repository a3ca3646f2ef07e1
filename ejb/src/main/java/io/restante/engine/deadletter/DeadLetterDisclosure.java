package io.restante.engine.deadletter;

import io.restante.access.Capability;
import io.restante.identifier.Address;
import io.restante.queue.QueueAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;

/**
 * Decides whether a route would show a caller content that the caller cannot read in the source. It
 * follows the messages through all further routes and forwards. The readers behind a push or a peer
 * are unknown, so the caller counts as one of them.
 *
 * @param grants returns true if the caller has a capability on a resource
 */
record DeadLetterDisclosure(
    DeadLetterRouting.Source source,
    BiPredicate<Capability, Address> grants,
    QueueOutlets.Reader outlets) {
  /** Limits the statements of a request. Messages that can go further count as readable. */
  static final int MAX_QUEUES = 100;

  /**
   * Returns true if the caller gains content when messages that wait in the source take a route.
   */
  boolean ofWaiting(QueueAddress target) {
    return discloses(
        target,
        false,
        source.address() instanceof QueueAddress queue
            ? reads(queue)
            : grants.test(Capability.TOPIC_READ, source.content())
                || grants.test(Capability.GROUP_CONSUME, source.address()));
  }

  /** Does the same for the dead letters of a queue, which its consumers do not get. */
  boolean ofParked(QueueAddress target) {
    return discloses(target, true, grants.test(Capability.QUEUE_READ, source.address()));
  }

  private boolean discloses(QueueAddress target, boolean areParked, boolean readsSource) {
    if (readsSource
        && (source.protection().isEmpty()
            || grants.test(Capability.PROTECTED_READ, source.content()))) {
      return false;
    }
    Set<QueueAddress> visited = new HashSet<>();
    Deque<QueueAddress> open = new ArrayDeque<>(List.of(target));
    while (!open.isEmpty()) {
      QueueAddress queue = open.remove();
      if (!visited.add(queue)) {
        continue;
      }
      QueueOutlets next = outlets.of(queue);
      // A route or a forward moves nothing until its target protects the same parts.
      boolean hidesParts = !grants.test(Capability.PROTECTED_READ, queue);
      // The push and the forward of the source get its waiting messages without any route.
      boolean isNewToOutlets = areParked || !queue.equals(source.address());
      if (visited.size() > MAX_QUEUES
          || (next.isExternal() && isNewToOutlets)
          || (reads(queue) && !(readsSource && hidesParts))) {
        return true;
      }
      open.addAll(next.routes());
      if (next.forward() != null && isNewToOutlets) {
        open.add(next.forward());
      }
    }
    return false;
  }

  private boolean reads(QueueAddress queue) {
    return grants.test(Capability.QUEUE_CONSUME, queue)
        || grants.test(Capability.QUEUE_READ, queue);
  }
}

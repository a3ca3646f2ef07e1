package io.restante.delivery.push;

import io.restante.platform.time.Deadline;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Limits the concurrent HTTP calls of pushes on this node, as a semaphore does. A push takes slots
 * before it leases messages, so no lease waits for a thread. One host gets at most half, so that a
 * silent one delays no other.
 */
final class CallSlots {
  private final int ofNode;
  private final Map<String, Integer> usedByHost = new HashMap<>();

  /** Needs no limit, because each push has at most one request. */
  private final List<Request> waiting = new ArrayList<>();

  private int used;

  private record Request(String host, int most, CompletableFuture<Integer> granted) {}

  CallSlots(int ofNode) {
    this.ofNode = ofNode;
  }

  /**
   * Takes at least one slot, after the requests before it. Does not block. The stage may complete
   * under the lock of the slots, so its actions need an executor.
   */
  synchronized CompletionStage<Integer> take(String host, int most) {
    Request request = new Request(host, most, new CompletableFuture<>());
    if (!grant(request)) {
      waiting.add(request);
    }
    return request.granted();
  }

  /** Completes a request with no slot, if it still waits. */
  synchronized void withdraw(CompletionStage<Integer> granted) {
    granted.toCompletableFuture().complete(0);
    waiting.removeIf(request -> request.granted().isDone());
  }

  synchronized void giveBack(String host, int slots) {
    if (slots == 0) {
      return;
    }
    used -= slots;
    usedByHost.computeIfPresent(host, (name, before) -> before == slots ? null : before - slots);
    for (Iterator<Request> next = waiting.iterator(); next.hasNext() && used < ofNode; ) {
      if (grant(next.next())) {
        next.remove();
      }
    }
    notifyAll();
  }

  /** Waits until all slots are free, but not beyond the deadline. */
  synchronized void awaitFree(Deadline deadline) throws InterruptedException {
    while (used > 0 && !deadline.isOver()) {
      wait(deadline.millis());
    }
  }

  private boolean grant(Request request) {
    int free = Math.min(ofNode - used, ofNode / 2 - usedByHost.getOrDefault(request.host(), 0));
    int slots = Math.min(free, request.most());
    if (slots > 0) {
      used += slots;
      usedByHost.merge(request.host(), slots, Integer::sum);
      request.granted().complete(slots);
    }
    return slots > 0;
  }
}

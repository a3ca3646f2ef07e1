package io.restante.engine.pipeline;

import io.restante.engine.resource.ResourceId;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * A request in a pipeline, its place in the {@link ResourceLanes}, and the answer that it will get.
 */
final class RequestTicket<Q, R> {
  private final PipelineBacklog<Q, R> backlog;
  private final Q request;
  private final Set<ResourceId> lanes;
  private final RequestSize size;
  private final long since = System.nanoTime();
  private final CompletableFuture<R> answer = new CompletableFuture<>();

  /** The next request in each lane. The lock of the lanes guards this and the following fields. */
  private final Map<ResourceId, RequestTicket<?, ?>> next = new HashMap<>(2);

  /** The previous request in each lane in which this one is not the first. */
  private final Map<ResourceId, RequestTicket<?, ?>> previous = new HashMap<>(2);

  private boolean taken;

  RequestTicket(PipelineBacklog<Q, R> backlog, Q request, Set<ResourceId> lanes, RequestSize size) {
    this.backlog = backlog;
    this.request = request;
    this.lanes = lanes;
    this.size = size;
  }

  PipelineBacklog<Q, R> backlog() {
    return backlog;
  }

  Q request() {
    return request;
  }

  Set<ResourceId> lanes() {
    return lanes;
  }

  /** Returns the lane of the resource that the request is counted for. */
  ResourceId home() {
    return lanes.iterator().next();
  }

  RequestSize size() {
    return size;
  }

  /** Returns when the request arrived, by {@link System#nanoTime}. */
  long since() {
    return since;
  }

  CompletableFuture<R> answer() {
    return answer;
  }

  void settle(RequestDecision<R> decision) {
    if (decision.refusal() == null) {
      answer.complete(decision.result());
    } else {
      answer.completeExceptionally(decision.refusal());
    }
  }

  /** Returns in how many of its lanes another request is before it. */
  int requestsBefore() {
    return previous.size();
  }

  boolean isBehindAnotherIn(ResourceId lane) {
    return previous.containsKey(lane);
  }

  /** Returns the next request of each lane. The same request may be the next one in several. */
  Collection<RequestTicket<?, ?>> next() {
    return next.values();
  }

  /** Returns the next request in a lane, or null. */
  RequestTicket<?, ?> nextIn(ResourceId lane) {
    return next.get(lane);
  }

  /** Returns the previous request in a lane, or null. */
  RequestTicket<?, ?> previousIn(ResourceId lane) {
    return previous.get(lane);
  }

  void precede(ResourceId lane, RequestTicket<?, ?> follower) {
    next.put(lane, follower);
    follower.previous.put(lane, this);
  }

  /**
   * Removes the request from a lane. The next one becomes ready if it waits for no other. The
   * request need not be the first: an earlier one of its batch may still wait for a lock.
   */
  void release(ResourceId lane) {
    RequestTicket<?, ?> before = previous.remove(lane);
    RequestTicket<?, ?> follower = next.remove(lane);
    if (before != null && follower != null) {
      before.precede(lane, follower);
    } else if (before != null) {
      before.next.remove(lane);
    } else if (follower != null) {
      follower.previous.remove(lane);
      if (follower.previous.isEmpty()) {
        follower.becomeReady();
      }
    }
  }

  /** Records whether a batch has the request. */
  void setTaken(boolean isTaken) {
    taken = isTaken;
  }

  private void becomeReady() {
    if (!taken) {
      backlog.addReady(this);
    }
  }
}

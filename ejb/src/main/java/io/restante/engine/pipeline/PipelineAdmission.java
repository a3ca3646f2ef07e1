package io.restante.engine.pipeline;

import io.restante.engine.resource.ResourceId;
import io.restante.platform.config.MemoryBudget;
import java.util.HashMap;
import java.util.Map;

/**
 * Applies backpressure: limits the number and the bytes of the requests that wait in a pipeline.
 * Requests for one resource may use only a quarter of the limits, so that other resources are not
 * affected. Their bytes also count in the budget of the node. The first request of a pipeline needs
 * no room there, so open transactions can still commit.
 */
final class PipelineAdmission {
  static final int LANE_LIMIT_DIVISOR = 4;

  private final Waiting limit;
  private final Waiting limitOfLane;
  private final MemoryBudget ofNode;
  private final Map<ResourceId, Waiting> lanes = new HashMap<>();
  private Waiting all = Waiting.NOTHING;

  private record Waiting(int requests, long bytes) {
    static final Waiting NOTHING = new Waiting(0, 0);

    Waiting plus(int moreRequests, long moreBytes) {
      return new Waiting(requests + moreRequests, bytes + moreBytes);
    }

    /** Returns true if one more request fits. A request larger than the limit fits alone. */
    boolean hasRoom(long moreBytes, Waiting limit) {
      return requests < limit.requests && (requests == 0 || bytes + moreBytes <= limit.bytes);
    }
  }

  PipelineAdmission(int maxRequests, long maxBytes, MemoryBudget ofNode) {
    this.ofNode = ofNode;
    limit = new Waiting(maxRequests, maxBytes);
    limitOfLane =
        new Waiting(Math.max(1, maxRequests / LANE_LIMIT_DIVISOR), maxBytes / LANE_LIMIT_DIVISOR);
  }

  /** Returns false if too much waits already. */
  synchronized boolean admit(ResourceId lane, long bytes) {
    boolean admitted =
        all.hasRoom(bytes, limit)
            && lanes.getOrDefault(lane, Waiting.NOTHING).hasRoom(bytes, limitOfLane)
            && hasRoomOnNode(bytes);
    if (admitted) {
      enter(lane, bytes);
    }
    return admitted;
  }

  /**
   * Counts a request without a check. For requests that were admitted, and wait again for a lock.
   */
  synchronized void enter(ResourceId lane, long bytes) {
    add(lane, 1, bytes);
  }

  synchronized void leave(ResourceId lane, long bytes) {
    add(lane, -1, -bytes);
  }

  synchronized int waiting() {
    return all.requests();
  }

  private boolean hasRoomOnNode(long bytes) {
    return ofNode.used() + bytes <= ofNode.limit() || all.requests() == 0;
  }

  private void add(ResourceId lane, int requests, long bytes) {
    ofNode.add(bytes);
    all = all.plus(requests, bytes);
    lanes.merge(
        lane,
        new Waiting(requests, bytes),
        (before, change) -> {
          Waiting after = before.plus(change.requests(), change.bytes());
          return after.requests() == 0 ? null : after;
        });
  }
}

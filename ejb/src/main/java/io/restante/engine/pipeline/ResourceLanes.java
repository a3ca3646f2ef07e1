package io.restante.engine.pipeline;

import io.restante.engine.resource.ResourceId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Orders the write requests of a node in one FIFO lane per resource. A request is in the lane of
 * each resource that it needs. The request runs when all requests before it in these lanes are
 * done, or run in the same batch. So the requests of a node never wait for each other's locks.
 *
 * <p>All pipelines share one instance, and its lock guards all lanes: a request enters all its
 * lanes at once. So two requests have the same order in all lanes that they share.
 *
 * <p>If another transaction has locked a resource, its lane is blocked. Each request in a blocked
 * lane leaves the lanes of later resources as soon as it is the first there. So requests that wait
 * for a mailbox do not stop the consumers of a queue.
 */
public final class ResourceLanes {
  private final Lock lock = new ReentrantLock();
  private final Map<ResourceId, RequestTicket<?, ?>> last = new HashMap<>();

  /** The blocked lanes. Each stays blocked until the request that met the lock is done. */
  private final Map<ResourceId, RequestTicket<?, ?>> blocked = new HashMap<>();

  /**
   * The requests that {@link #makeWay} must check. A recursion would be as deep as a lane is long.
   */
  private final Deque<RequestTicket<?, ?>> unchecked = new ArrayDeque<>();

  /** Returns the lock that callers of the other methods hold. */
  Lock lock() {
    return lock;
  }

  /** Adds a request to the ends of its lanes. Returns true if it may run at once. */
  boolean enter(RequestTicket<?, ?> ticket) {
    for (ResourceId lane : ticket.lanes()) {
      RequestTicket<?, ?> before = last.put(lane, ticket);
      if (before != null) {
        before.precede(lane, ticket);
      }
    }
    check(ticket);
    makeWay();
    return ticket.requestsBefore() == 0;
  }

  /** Removes a request from its lanes, so that the next ones may run. */
  void leave(RequestTicket<?, ?> ticket) {
    for (ResourceId lane : ticket.lanes()) {
      blocked.remove(lane, ticket);
      leave(ticket, lane);
    }
    makeWay();
  }

  /** Blocks the lane of a resource, because the request waits for a lock of another transaction. */
  void block(RequestTicket<?, ?> ticket, ResourceId lane) {
    if (blocked.putIfAbsent(lane, ticket) == null) {
      for (RequestTicket<?, ?> next = ticket.nextIn(lane); next != null; next = next.nextIn(lane)) {
        check(next);
      }
    }
    leaveLater(ticket, lane);
    makeWay();
  }

  private void check(RequestTicket<?, ?> ticket) {
    if (ticket != null && !blocked.isEmpty()) {
      unchecked.add(ticket);
    }
  }

  /** Removes the requests that wait in a blocked lane from the lanes of later resources. */
  private void makeWay() {
    while (!unchecked.isEmpty()) {
      RequestTicket<?, ?> ticket = unchecked.remove();
      ticket.lanes().stream()
          .filter(lane -> blocked.containsKey(lane) && ticket.isBehindAnotherIn(lane))
          .min(ResourceId.LOCK_ORDER)
          .ifPresent(lane -> leaveLater(ticket, lane));
    }
  }

  /** The request keeps its place where another one is before it, so that it overtakes none. */
  private void leaveLater(RequestTicket<?, ?> ticket, ResourceId blockedLane) {
    ticket.lanes().stream()
        .filter(lane -> ResourceId.LOCK_ORDER.compare(lane, blockedLane) > 0)
        .filter(lane -> !ticket.isBehindAnotherIn(lane))
        .forEach(lane -> leave(ticket, lane));
  }

  private void leave(RequestTicket<?, ?> ticket, ResourceId lane) {
    if (last.remove(lane, ticket) && ticket.isBehindAnotherIn(lane)) {
      last.put(lane, ticket.previousIn(lane));
    }
    check(ticket.nextIn(lane));
    ticket.release(lane);
  }
}

package io.restante.engine.pipeline;

import io.restante.engine.resource.ResourceId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;

/**
 * Holds the requests of a pipeline that wait for a worker, and forms their batches. A batch begins
 * with the first request of each free lane. Then it takes the requests behind them. So a resource
 * with many requests does not delay the others.
 */
final class PipelineBacklog<Q, R> {
  private final PipelineConfig config;
  private final ResourceLanes lanes;
  private final Lock lock;

  /** Signals that a request became ready, or that the last one is done after a stop. */
  private final Condition changed;

  private final Deque<RequestTicket<Q, R>> ready = new ArrayDeque<>();
  private int unfinished;
  private boolean stopped;

  PipelineBacklog(PipelineConfig config, ResourceLanes lanes) {
    this.config = config;
    this.lanes = lanes;
    this.lock = lanes.lock();
    this.changed = lock.newCondition();
  }

  /** Adds a request. Returns false after a stop, when no more requests are accepted. */
  boolean offer(RequestTicket<Q, R> ticket) {
    lock.lock();
    try {
      if (stopped) {
        return false;
      }
      unfinished++;
      if (lanes.enter(ticket)) {
        addReady(ticket);
      }
      return true;
    } finally {
      lock.unlock();
    }
  }

  /** Adds a request that may run now. The caller holds the lock. */
  void addReady(RequestTicket<Q, R> ticket) {
    ready.add(ticket);
    changed.signal();
  }

  void stop() {
    lock.lock();
    try {
      stopped = true;
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /** Waits for a batch and returns it. After a stop and the last request, the batch is empty. */
  List<RequestTicket<Q, R>> take() {
    lock.lock();
    try {
      while (ready.isEmpty() && !(stopped && unfinished == 0)) {
        try {
          changed.await();
        } catch (InterruptedException e) {
          // The server interrupts managed threads when it stops. This thread ends by itself after
          // the accepted requests. An interrupted thread could not use the database for them, so
          // the interrupt status is not restored.
          stopped = true;
        }
      }
      return batch(ready);
    } finally {
      lock.unlock();
    }
  }

  /** Returns a batch that begins with a request which was {@link #postpone postponed}. */
  List<RequestTicket<Q, R>> takeWith(RequestTicket<Q, R> first) {
    lock.lock();
    try {
      return batch(new ArrayDeque<>(List.of(first)));
    } finally {
      lock.unlock();
    }
  }

  /** Removes requests that are done from their lanes. */
  void finish(List<RequestTicket<Q, R>> done) {
    lock.lock();
    try {
      done.forEach(lanes::leave);
      unfinished -= done.size();
      if (unfinished == 0) {
        changed.signalAll();
      }
    } finally {
      lock.unlock();
    }
  }

  /**
   * Keeps requests whose resources another transaction has locked. Each leaves the lanes of later
   * resources, as far as it is the first there.
   *
   * @return the requests that are the first of their lanes. Each is to be run by {@link #takeWith}
   */
  List<RequestTicket<Q, R>> postpone(Map<RequestTicket<Q, R>, ResourceId> contended) {
    lock.lock();
    try {
      contended.forEach(lanes::block);
      List<RequestTicket<Q, R>> first = new ArrayList<>();
      for (RequestTicket<Q, R> ticket : contended.keySet()) {
        if (ticket.requestsBefore() == 0) {
          first.add(ticket);
        } else {
          ticket.setTaken(false);
        }
      }
      return first;
    } finally {
      lock.unlock();
    }
  }

  /**
   * Returns a batch up to the limits: first the requests of the source, then those that wait only
   * for requests in the batch.
   */
  private List<RequestTicket<Q, R>> batch(Deque<RequestTicket<Q, R>> source) {
    List<RequestTicket<Q, R>> batch = new ArrayList<>();
    Deque<RequestTicket<Q, R>> behind = new ArrayDeque<>();
    Map<RequestTicket<?, ?>, Integer> inBatchBefore = new HashMap<>();
    long units = 0;
    long bytes = 0;
    while (!source.isEmpty() || !behind.isEmpty()) {
      Deque<RequestTicket<Q, R>> from = source.isEmpty() ? behind : source;
      RequestTicket<Q, R> ticket = from.peek();
      units += ticket.size().units();
      bytes += ticket.size().bytes();
      boolean full = units > config.batchUnits() || bytes > config.batchBytes();
      if (full && !batch.isEmpty()) {
        break;
      }
      from.remove();
      ticket.setTaken(true);
      batch.add(ticket);
      for (RequestTicket<?, ?> next : ticket.next()) {
        if (next.backlog() == this
            && inBatchBefore.merge(next, 1, Integer::sum) == next.requestsBefore()) {
          behind.add(own(next));
        }
      }
    }
    return batch;
  }

  @SuppressWarnings("unchecked") // It is in this backlog.
  private RequestTicket<Q, R> own(RequestTicket<?, ?> ticket) {
    return (RequestTicket<Q, R>) ticket;
  }
}

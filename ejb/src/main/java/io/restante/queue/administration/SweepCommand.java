package io.restante.queue.administration;

import io.restante.engine.command.UnitOfWork;
import io.restante.engine.pipeline.RequestSize;
import io.restante.queue.service.LockedQueue;
import io.restante.queue.service.LockedQueues;
import io.restante.queue.service.QueueCommand;
import io.restante.queue.store.QueueEntry;

/**
 * A command that applies due transitions of one queue, and deletes messages that were finished long
 * ago. If its result is {@code limit}, there may be more.
 */
record SweepCommand(QueueEntry queue, int limit) implements QueueCommand<Integer> {
  @Override
  public Phase phase() {
    return Phase.SETTLE;
  }

  @Override
  public boolean needsFlush() {
    return false;
  }

  @Override
  public RequestSize size() {
    return new RequestSize(limit, 0);
  }

  /** Returns false, because the next run of the timer tries again. */
  @Override
  public boolean waitsForLocks() {
    return false;
  }

  @Override
  public void declare(UnitOfWork work) {
    LockedQueues.of(work).expectSweep(queue);
  }

  @Override
  public Integer execute(UnitOfWork work) {
    LockedQueues queues = LockedQueues.of(work);
    LockedQueue locked = queues.queue(queue);
    return queues.decide(
        () -> {
          int swept = locked.timers().sweep(limit);
          return swept < limit ? locked.timers().prune(limit) : swept;
        });
  }
}

package io.restante.queue.service;

import io.restante.engine.command.UnitOfWork;
import io.restante.queue.store.QueueEntry;
import java.util.function.Function;

/** A command that changes messages of one queue in the caller's transaction. */
public record QueueChangeCommand<T>(QueueEntry queue, Function<LockedQueue, T> change)
    implements QueueCommand<T> {
  @Override
  public void declare(UnitOfWork work) {
    LockedQueues.of(work).expect(queue);
  }

  @Override
  public T execute(UnitOfWork work) {
    return change.apply(LockedQueues.of(work).queue(queue));
  }
}

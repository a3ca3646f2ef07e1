package io.restante.queue.commit;

import io.restante.engine.command.UnitOfWork;
import io.restante.engine.pipeline.RequestSize;
import io.restante.queue.message.AcknowledgementMark;
import io.restante.queue.service.LockedQueues;
import io.restante.queue.service.QueueCommand;
import io.restante.queue.store.QueueEntry;
import java.util.List;

/**
 * The follow-up of an application's commit: finishes the messages that it has marked as
 * acknowledged, and drains the intake into the queue. Locking the queue triggers both steps.
 * Returns true if rows remain, because the queue is full.
 */
record PostCommitCommand(QueueEntry queue, List<AcknowledgementMark> marks, boolean waitsForLocks)
    implements QueueCommand<Boolean> {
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
    return new RequestSize(Math.max(1, marks.size()), 0);
  }

  @Override
  public void declare(UnitOfWork work) {
    LockedQueues.of(work).expect(queue);
    LockedQueues.of(work).expectMarks(marks);
  }

  @Override
  public Boolean execute(UnitOfWork work) {
    return LockedQueues.of(work).queue(queue).admission().hasRestInIntake();
  }
}

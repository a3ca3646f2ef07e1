package io.restante.queue.commit;

import io.restante.engine.command.CommandTransaction;
import io.restante.queue.intake.IntakeGateStore;
import io.restante.queue.intake.IntakeStore;
import io.restante.queue.service.QueueChangeCommand;
import io.restante.queue.store.QueueEntry;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.util.List;

/** The reads and the transaction of the {@link IntakeTimer}. */
@Stateless
public class IntakeTransactions {
  @Inject private IntakeStore intake;
  @Inject private IntakeGateStore gates;
  @Inject private CommandTransaction transaction;

  /** Returns queues whose intake has rows, by ascending id. Takes no lock. */
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public List<Long> queuesWithRows(long after, int limit) {
    return intake.queuesWithRows(after, limit);
  }

  /**
   * Locks the gate and the counters, takes in all rows, and begins the next epoch. During this
   * time, senders take the lock of the queue. A crash leaves the old epoch with its rows.
   */
  @TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
  public void endEpoch(QueueEntry queue) {
    if (gates.lockSoon(queue.id())
        && !transaction.runWithCaller(
            new QueueChangeCommand<>(queue, locked -> locked.admission().hasRestInIntake()))) {
      gates.nextEpoch(queue.id());
    }
  }

  /** Returns queues with rows that were committed after the end of their epoch. Takes no lock. */
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public List<Long> queuesWithLateRows() {
    return gates.withLateRows();
  }

  /**
   * Locks the gate and the late rows, and moves them into the current epoch. For a batch, this is
   * the commit of a sender. A crash leaves the rows where they were.
   */
  @TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
  public void moveLateRows(long queueId) {
    gates.moveLateRows(queueId);
  }
}

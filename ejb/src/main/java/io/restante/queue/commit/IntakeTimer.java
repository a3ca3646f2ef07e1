package io.restante.queue.commit;

import io.restante.engine.command.CommandBus;
import io.restante.error.RestanteException;
import io.restante.platform.database.DatabaseErrors;
import io.restante.platform.job.MaintenanceTask;
import io.restante.queue.service.QueueReader;
import io.restante.queue.store.QueueEntry;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.jboss.logging.Logger;

/**
 * Moves leftover messages from the intake, the staging table for sends, into their queues. Runs
 * every second on every node. It repeats each {@link PostCommitCommand} that has failed, and moves
 * the rows of dead nodes and of queues that were full.
 *
 * <p>It also ends long {@linkplain io.restante.queue.intake.IntakeGateStore epochs}, which slow
 * searches during a backup. Each tenth run also looks for rows of epochs that have ended.
 */
@ApplicationScoped
class IntakeTimer {
  private static final Logger LOG = Logger.getLogger(IntakeTimer.class);
  private static final int QUEUE_PAGE_SIZE = 200;
  private static final int RUNS_BETWEEN_SEARCHES = 10;

  @Inject private IntakeCoordinator used;
  @Inject private IntakeTransactions transactions;
  @Inject private QueueReader reader;
  @Inject private CommandBus bus;

  private final AtomicLong runs = new AtomicLong();

  /** Also creates the bean of the writes, so that its counters exist from the start. */
  @Produces
  MaintenanceTask task(QueueWriteBuffer writes) {
    writes.prepare();
    return MaintenanceTask.at("*", "take in messages of applications", this::run);
  }

  private void run() {
    used.all().forEach(used::followUp);
    if (runs.getAndIncrement() % RUNS_BETWEEN_SEARCHES == 0) {
      for (long id : transactions.queuesWithLateRows()) {
        unlessBusy("the queue " + id, () -> transactions.moveLateRows(id));
      }
    }
    long after = 0;
    List<Long> ids;
    do {
      ids = transactions.queuesWithRows(after, QUEUE_PAGE_SIZE);
      reader.entries(ids).stream().map(this::takeIn).toList().forEach(CompletableFuture::join);
      after = ids.isEmpty() ? after : ids.get(ids.size() - 1);
    } while (ids.size() == QUEUE_PAGE_SIZE);
    used.all().stream().filter(IntakeTracker::endsEpoch).forEach(this::endEpoch);
  }

  private CompletableFuture<?> takeIn(QueueEntry queue) {
    return bus.run(new PostCommitCommand(queue, List.of(), false))
        .exceptionally(
            failure -> {
              LOG.debugf("The next run takes in the rows of %s: %s", queue.address(), failure);
              return null;
            })
        .toCompletableFuture();
  }

  /** A long epoch only makes searches slower, and only during a backup. */
  private void endEpoch(IntakeTracker queue) {
    unlessBusy(queue.entry().address(), () -> transactions.endEpoch(queue.entry()));
  }

  private static void unlessBusy(Object queue, Runnable change) {
    try {
      change.run();
    } catch (RuntimeException failure) {
      if (!(failure instanceof RestanteException) && !DatabaseErrors.isRepeatable(failure)) {
        throw failure;
      }
      LOG.debugf("A later run changes the epochs of %s: %s", queue, failure);
    }
  }
}

package io.restante.queue.administration;

import io.restante.command.CommandBus;
import io.restante.database.BoundedSweep;
import io.restante.queue.service.QueueReader;
import io.restante.queue.store.QueueEntry;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import org.jboss.logging.Logger;

/**
 * The task that applies due transitions of messages, every second on every node: delays and leases
 * that end, and messages that expire.
 *
 * <p>A batch changes up to 500 messages of one queue by a command, which locks the counters of the
 * queue. A run has at most 20 batches for a queue. If two nodes handle the same queue, the second
 * one finds nothing left. Queues with inconsistent counters are left out.
 */
@ApplicationScoped
public class QueueTimer {
  private static final Logger LOG = Logger.getLogger(QueueTimer.class);
  private static final int QUEUES = 1_000;
  private static final int BATCHES = 20;

  @Inject private QueueReader reader;
  @Inject private CommandBus commands;

  void applyDueTransitions() {
    // Each run handles all due queues, so that queues which cannot change do not block others.
    long after = 0;
    List<Long> due;
    do {
      due = reader.withDue(after, QUEUES);
      for (QueueEntry queue : reader.entries(due)) {
        BoundedSweep.run(limit -> sweep(queue, limit), BATCHES);
      }
      after = due.isEmpty() ? after : due.get(due.size() - 1);
    } while (due.size() == QUEUES);
  }

  private int sweep(QueueEntry queue, int limit) {
    return commands
        .run(new SweepCommand(queue, limit))
        .thenApply(answer -> answer.outcome())
        .exceptionally(
            failure -> {
              LOG.debugf(
                  "The next run applies the due transitions of %s: %s",
                  queue.address(), failure.getMessage());
              return 0;
            })
        .toCompletableFuture()
        .join();
  }
}

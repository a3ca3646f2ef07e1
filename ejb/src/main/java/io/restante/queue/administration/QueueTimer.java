package io.restante.queue.administration;

import io.restante.engine.command.CommandBus;
import io.restante.platform.database.BoundedSweep;
import io.restante.platform.list.ListChunks;
import io.restante.queue.service.QueueReader;
import io.restante.queue.store.QueueEntry;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jboss.logging.Logger;

/**
 * The task that applies due transitions of messages, every second on every node: delays and leases
 * that end, and messages that expire.
 *
 * <p>Most queues have few due messages. Their commands run together, and share transactions. Each
 * locks the counters of its queue. A queue with more then gets up to 20 batches of 500 messages. If
 * two nodes handle the same queue, the second one finds nothing left. Queues with inconsistent
 * counters are left out.
 */
@ApplicationScoped
public class QueueTimer {
  private static final Logger LOG = Logger.getLogger(QueueTimer.class);
  private static final int QUEUE_PAGE_SIZE = 1_000;
  private static final int MAX_BATCHES = 20;

  /**
   * This number of commands with the limit {@link #SMALL_SWEEP_LIMIT} fills a batch of the default
   * size.
   */
  private static final int QUEUES_PER_BATCH = 32;

  private static final int SMALL_SWEEP_LIMIT = 8;

  @Inject private QueueReader reader;
  @Inject private CommandBus commands;

  void applyDueTransitions() {
    // Each run handles all due queues, so that queues which cannot change do not block others.
    long after = 0;
    List<Long> due;
    do {
      due = reader.withDue(after, QUEUE_PAGE_SIZE);
      ListChunks.of(reader.entries(due), QUEUES_PER_BATCH).forEach(this::sweepTogether);
      after = due.isEmpty() ? after : due.get(due.size() - 1);
    } while (due.size() == QUEUE_PAGE_SIZE);
  }

  private void sweepTogether(List<QueueEntry> queues) {
    List<CompletableFuture<Integer>> first =
        queues.stream().map(queue -> sweep(queue, SMALL_SWEEP_LIMIT)).toList();
    for (int i = 0; i < queues.size(); i++) {
      QueueEntry queue = queues.get(i);
      if (mayHaveMore(first.get(i).join())) {
        BoundedSweep.run(limit -> sweep(queue, limit).join(), MAX_BATCHES);
      }
    }
  }

  /**
   * Returns true if the small command may have left due messages. If applications have locked some
   * of its messages, it reports at most one less than its limit. These messages stay due, so only a
   * larger batch reaches the messages behind them.
   */
  private static boolean mayHaveMore(int swept) {
    return swept >= SMALL_SWEEP_LIMIT - 1;
  }

  private CompletableFuture<Integer> sweep(QueueEntry queue, int limit) {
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
        .toCompletableFuture();
  }
}

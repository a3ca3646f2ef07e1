package io.restante.mailbox.retention;

import io.restante.engine.consistency.ConsistencyCheck;
import io.restante.engine.consistency.CountStore;
import io.restante.engine.consistency.CounterComparison;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.mailbox.administration.MailboxTotals;
import io.restante.platform.config.DedicatedExecutor;
import io.restante.platform.database.BoundedSweep;
import io.restante.platform.database.TransactionRetry;
import io.restante.platform.dispatch.DispatchGate;
import jakarta.enterprise.concurrent.ManagedExecutorService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import org.jboss.logging.Logger;

/**
 * The runner of confirmed retention changes, in batches. If several run at the same time, on any
 * nodes, each skips the changes that another one works on.
 */
@ApplicationScoped
public class RetentionRunner {
  private static final Logger LOG = Logger.getLogger("io.restante.retention.RetentionRunner");

  @Inject private RetentionBatchTransaction batches;
  @Inject private ConsistencyCheck check;
  @Inject private CountStore<MailboxTotals> counters;
  @Inject private TransactionRetry retry;
  @Inject private DispatchGate gate;
  @Inject @DedicatedExecutor private ManagedExecutorService executor;

  /** Starts a run on another thread. If no thread is free, the timer starts the next run. */
  public void startSoon() {
    try {
      executor.execute(this::run);
    } catch (RejectedExecutionException busy) {
      LOG.debug("The timer starts the retention change, because no thread is free.");
    }
  }

  /** Runs all changes until nothing is left that this node can do now. */
  void run() {
    long after = 0;
    List<Long> changes;
    do {
      changes = batches.applying(after);
      changes.forEach(this::run);
      after = changes.isEmpty() ? after : changes.get(changes.size() - 1);
    } while (changes.size() == RetentionBatchTransaction.PAGE_SIZE);
  }

  private void run(long key) {
    while (gate.isRunning() && step(key)) {
      BoundedSweep.pause();
    }
  }

  private boolean step(long key) {
    try {
      return retry.call(() -> batches.step(key, BoundedSweep.BATCH_SIZE));
    } catch (RestanteException refusal) {
      LOG.debugf("A batch of a retention change was refused: %s.", refusal.code());
      return refusal.code() == ErrorCode.RECOVERY_REQUIRED && markNext(key);
    }
  }

  /**
   * Marks the next mailbox if its counters are too low for the batch, so that the change continues
   * with the others. The log has one line for it, because the mailbox is left out until it is
   * repaired.
   */
  private boolean markNext(long key) {
    Optional<Long> marked =
        batches
            .nextMailbox(key)
            .filter(
                id ->
                    check.confirm(counters, id).filter(CounterComparison::needsRepair).isPresent());
    marked.ifPresent(
        id -> LOG.warnf("Retention changes skip the mailbox with id %d. Repair it.", id));
    return marked.isPresent();
  }

  /** Ends the previews that were not confirmed in time. */
  void expirePreviews() {
    for (long key : batches.overdue()) {
      BoundedSweep.run(limit -> retry.call(() -> batches.expire(key, limit)), Integer.MAX_VALUE);
    }
  }
}

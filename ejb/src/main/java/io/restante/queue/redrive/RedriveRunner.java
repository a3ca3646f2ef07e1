package io.restante.queue.redrive;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.config.DedicatedExecutor;
import io.restante.platform.database.BoundedSweep;
import io.restante.platform.database.FailureLog;
import io.restante.platform.database.TransactionRetry;
import io.restante.platform.dispatch.DispatchGate;
import jakarta.enterprise.concurrent.ManagedExecutorService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import org.jboss.logging.Logger;

/** The runner of redrive jobs, in batches. If several run at the same time, they take turns. */
@ApplicationScoped
public class RedriveRunner {
  // The category is released, so it differs from the name of the class.
  private static final Logger LOG =
      Logger.getLogger("io.restante.queue.administration.RedriveRunner");

  @Inject private RedriveTransaction transaction;
  @Inject private TransactionRetry retry;
  @Inject private DispatchGate gate;
  @Inject @DedicatedExecutor private ManagedExecutorService executor;

  /** Starts a run on another thread. If no thread is free, the timer starts the next run. */
  void startSoon() {
    try {
      executor.execute(this::run);
    } catch (RejectedExecutionException busy) {
      LOG.debug("The timer starts the redrive, because no thread is free.");
    }
  }

  /**
   * Runs all due jobs until nothing is left for now. If a queue refuses a batch, this run also
   * postpones the other jobs of the queue without trying them, because each might wait for a lock.
   * A refusal for a job's principal or target affects only this job.
   */
  public void run() {
    Map<Long, ErrorCode> refusals = new HashMap<>();
    for (RedriveStore.Due job : transaction.due()) {
      ErrorCode refusal =
          refusals.containsKey(job.queueId())
              ? refusals.get(job.queueId())
              : runBatches(job).orElse(null);
      if (refusal != null) {
        if (job.to() == null && !job.toSource() && refusal != ErrorCode.FORBIDDEN) {
          refusals.put(job.queueId(), refusal);
        }
        postpone(job, refusal);
      }
    }
  }

  /** Runs the batches of a job. Returns why the queue refused one, if it did. */
  private Optional<ErrorCode> runBatches(RedriveStore.Due job) {
    try {
      while (gate.isRunning() && retry.call(() -> transaction.step(job))) {
        BoundedSweep.pause();
      }
    } catch (RestanteException refusal) {
      return Optional.of(refusal.code());
    } catch (RuntimeException failure) {
      FailureLog.failed("A batch of a redrive job", failure);
      postpone(job, ErrorCode.INTERNAL);
    }
    return Optional.empty();
  }

  private void postpone(RedriveStore.Due job, ErrorCode refusal) {
    try {
      retry.run(() -> transaction.refuse(job, refusal));
    } catch (RestanteException failure) {
      LOG.debugf("The next run continues the redrive job: %s.", failure.code());
    }
  }
}

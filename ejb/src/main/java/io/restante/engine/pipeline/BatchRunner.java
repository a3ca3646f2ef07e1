package io.restante.engine.pipeline;

import io.restante.engine.resource.ResourceId;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.database.DatabaseErrors;
import io.restante.platform.database.FailureLog;
import io.restante.platform.database.TransactionRetry;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Runs a batch until each request has a decision. Never throws.
 *
 * <ul>
 *   <li>If the transaction fails because of another one, the whole batch is repeated.
 *   <li>If it still fails, or fails for another reason, each request runs alone. So only the
 *       request that causes the failure fails.
 *   <li>If the work on one resource is too slow, its requests are contended, and the others are
 *       repeated.
 *   <li>If the database accepts no writes at all, all requests fail at once.
 * </ul>
 */
final class BatchRunner<Q, R> {
  private static final int MAX_RETRIES = 5;

  /**
   * If an application locks in another order, a waiting batch loses each deadlock with it, because
   * the batch has written nothing yet. That can happen once for each resource. The repetitions
   * occupy no worker.
   */
  private static final int MAX_DEADLOCK_RETRIES = 30;

  private final String name;
  private final BatchTransaction<Q, R> transaction;
  private final Function<Q, Collection<ResourceId>> lanes;
  private final PipelineMetrics metrics;

  BatchRunner(
      String name,
      BatchTransaction<Q, R> transaction,
      Function<Q, Collection<ResourceId>> lanes,
      PipelineMetrics metrics) {
    this.name = name;
    this.transaction = transaction;
    this.lanes = lanes;
    this.metrics = metrics;
  }

  /**
   * Runs a batch, and returns a decision for each request.
   *
   * @param waiting whether the batch waits for rows that another transaction has locked. If not,
   *     requests that need such rows are contended
   */
  List<RequestDecision<R>> run(List<RequestTicket<Q, R>> batch, boolean waiting) {
    metrics.begins(batch);
    List<Q> requests = batch.stream().map(RequestTicket::request).toList();
    if (waiting) {
      metrics.contended(batch.size());
    }
    return metrics.timed(() -> decide(requests, waiting));
  }

  private List<RequestDecision<R>> decide(List<Q> requests, boolean waiting) {
    for (int repetition = 0; ; repetition++) {
      BatchTransaction.Attempt attempt = new BatchTransaction.Attempt(waiting, repetition == 0);
      try {
        return transaction.run(requests, attempt);
      } catch (SlowRequestException slow) {
        return decideWithout(slow.resource(), requests);
      } catch (RuntimeException | Error failure) {
        int limit =
            waiting && DatabaseErrors.isDeadlock(failure) ? MAX_DEADLOCK_RETRIES : MAX_RETRIES;
        if (DatabaseErrors.isRepeatable(failure) && repetition < limit) {
          metrics.repeated();
          TransactionRetry.pause(repetition);
        } else if (requests.size() > 1 && isWorthSplitting(failure, attempt)) {
          metrics.split();
          return requests.stream()
              .map(request -> decide(List.of(request), waiting).get(0))
              .toList();
        } else {
          RequestDecision<R> refused = RequestDecision.refused(refusal(failure, attempt));
          return requests.stream().map(request -> refused).toList();
        }
      }
    }
  }

  private List<RequestDecision<R>> decideWithout(ResourceId slow, List<Q> requests) {
    Predicate<Q> isQuick = request -> !lanes.apply(request).contains(slow);
    List<Q> quick = requests.stream().filter(isQuick).toList();
    Deque<RequestDecision<R>> decided =
        new ArrayDeque<>(quick.isEmpty() ? List.of() : decide(quick, false));
    List<RequestDecision<R>> decisions = new ArrayList<>();
    for (Q request : requests) {
      decisions.add(isQuick.test(request) ? decided.remove() : RequestDecision.contended(slow));
    }
    return decisions;
  }

  private static boolean isWorthSplitting(Throwable failure, BatchTransaction.Attempt attempt) {
    return !DatabaseErrors.isOfWholeDatabase(failure) && !isUnknown(failure, attempt);
  }

  /** Returns true if the commit has failed, and it is unknown whether it took place. */
  private static boolean isUnknown(Throwable failure, BatchTransaction.Attempt attempt) {
    return attempt.isCommitting() && !DatabaseErrors.provesRollback(failure);
  }

  private RestanteException refusal(Throwable failure, BatchTransaction.Attempt attempt) {
    if (failure instanceof RestanteException refusal) {
      return refusal;
    }
    FailureLog.failed(
        "%s of %s requests"
            .formatted(attempt.isCommitting() ? "The commit of a batch" : "A batch", name),
        failure);
    if (isUnknown(failure, attempt)) {
      return TransactionRetry.unknownOutcome(failure);
    }
    if (DatabaseErrors.isUnavailable(failure)) {
      return TransactionRetry.unavailable(failure);
    }
    return new RestanteException(
        ErrorCode.INTERNAL,
        "Internal error. Nothing was changed. Report the request id to your administrator.",
        Duration.ofSeconds(1),
        failure);
  }
}

package io.restante.platform.database;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Status;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * Runs work that begins and ends its own transaction. Repeats it if the transaction has failed
 * because of another one, for example by a deadlock: see {@link DatabaseErrors#isRepeatable}. In a
 * transaction of the caller the work runs only once, because only the caller can repeat that
 * transaction.
 */
@ApplicationScoped
public class TransactionRetry {
  /** The first run and five repetitions. */
  static final int MAX_ATTEMPTS = 6;

  private static final Duration MAX_RETRY_DELAY = Duration.ofMillis(20);

  @Resource(lookup = "java:comp/TransactionSynchronizationRegistry")
  private TransactionSynchronizationRegistry transaction;

  /**
   * Runs the work and returns its result.
   *
   * @throws RestanteException the error of the work itself; UNAVAILABLE if the database has not
   *     accepted it, even after repetitions; or UNKNOWN_OUTCOME if the commit has failed without
   *     proof of a rollback
   */
  public <T> T call(Supplier<T> work) {
    for (int run = 1; ; run++) {
      try {
        return work.get();
      } catch (RestanteException refusal) {
        throw refusal;
      } catch (RuntimeException failure) {
        if (!DatabaseErrors.isRepeatable(failure) || isInCallersTransaction()) {
          throw translate(failure);
        }
        if (run == MAX_ATTEMPTS) {
          throw translate(failure);
        }
        pause(run);
      }
    }
  }

  /** Runs work without a result. */
  public void run(Runnable work) {
    call(
        () -> {
          work.run();
          return null;
        });
  }

  /** Returns the error for the caller if the database has failed, else the failure itself. */
  public static RuntimeException translate(RuntimeException failure) {
    if (failure instanceof RestanteException) {
      return failure;
    }
    if (DatabaseErrors.isOfSecondDatasource(failure)) {
      return secondDatasource(failure);
    }
    if (!DatabaseErrors.isUnavailable(failure) && !DatabaseErrors.isUnknownOutcome(failure)) {
      return failure;
    }
    FailureLog.failed("A transaction", failure);
    return DatabaseErrors.isUnknownOutcome(failure)
        ? unknownOutcome(failure)
        : unavailable(failure);
  }

  /**
   * Runs work that commits several times. If the database fails, the earlier commits stay.
   *
   * @throws RestanteException UNKNOWN_OUTCOME in place of a failure of the database
   */
  public static <T> T inSeveralCommits(Supplier<T> work) {
    try {
      return work.get();
    } catch (RuntimeException failure) {
      if (translate(failure) instanceof RestanteException refusal
          && refusal.code() == ErrorCode.UNAVAILABLE
          && DatabaseErrors.isOfDatabase(refusal)) {
        throw new RestanteException(
            ErrorCode.UNKNOWN_OUTCOME,
            "The database has failed, and a part of the work may be done. Repeat the request.",
            Duration.ofSeconds(1),
            failure);
      }
      throw failure;
    }
  }

  /** Returns the error for a commit that has failed, and may have taken place. */
  public static RestanteException unknownOutcome(Throwable failure) {
    return new RestanteException(
        ErrorCode.UNKNOWN_OUTCOME,
        "The database did not confirm the commit, so the change may be stored. Repeat the request,"
            + " with its Idempotency-Key if it had one, to learn the outcome.",
        Duration.ofSeconds(1),
        failure);
  }

  /** Returns the error for a transaction that the database has rolled back or not begun. */
  public static RestanteException unavailable(Throwable failure) {
    String cause =
        DatabaseErrors.causes(failure)
            .filter(WriteRefusal.RefusedException.class::isInstance)
            .map(Throwable::getMessage)
            .findFirst()
            .orElse("The database did not accept the request.");
    return new RestanteException(
        ErrorCode.UNAVAILABLE,
        cause + " Nothing was changed. Try again.",
        Duration.ofSeconds(1),
        failure);
  }

  /** Returns the error for a transaction that has refused {@code RestanteDS}. No retry helps. */
  private static RestanteException secondDatasource(Throwable failure) {
    return new RestanteException(
        ErrorCode.UNSUPPORTED_CAPABILITY,
        "RestanteDS cannot join this transaction, because it has used another datasource without XA."
            + " Keep the application's tables on java:jboss/datasources/RestanteDS, use an XA"
            + " datasource, or call Restante outside this transaction. Only JMS, and the inbox after"
            + " commitWith, commit with a datasource without XA.",
        null,
        failure);
  }

  /** Waits for a short random time, so that two transactions do not collide again. */
  public static void pause(int run) {
    long limit = Math.min(MAX_RETRY_DELAY.toNanos(), Duration.ofMillis(2).toNanos() << run);
    LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(limit));
  }

  private boolean isInCallersTransaction() {
    return transaction.getTransactionStatus() != Status.STATUS_NO_TRANSACTION;
  }
}

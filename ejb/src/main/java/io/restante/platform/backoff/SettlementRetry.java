package io.restante.platform.backoff;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.database.DatabaseErrors;
import io.restante.platform.database.FailureLog;
import io.restante.platform.time.Ticker;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/**
 * Retries the settlement of leases after a forward or a push has sent their messages. Without the
 * retry, a transient failure would let the leases expire, which costs each message an attempt.
 */
public final class SettlementRetry {
  private static final Set<ErrorCode> TRANSIENT =
      Set.of(ErrorCode.OVERLOADED, ErrorCode.UNAVAILABLE, ErrorCode.UNKNOWN_OUTCOME);
  private static final long INITIAL_DELAY_MILLIS = 50;
  private static final long MAX_DELAY_MILLIS = 1_000;

  private SettlementRetry() {}

  /**
   * Runs a settlement. After a transient failure, repeats it for the length of a lease. A lease is
   * settled only once, so a repetition is safe.
   */
  public static <T> T repeat(Supplier<T> settlement, Duration lease, Ticker ticker) {
    long began = ticker.nanos();
    for (long millis = INITIAL_DELAY_MILLIS; ; millis = Math.min(2 * millis, MAX_DELAY_MILLIS)) {
      try {
        return settlement.get();
      } catch (RuntimeException failure) {
        if (!isTransient(failure) || ticker.nanos() - began > lease.toNanos() || !pause(millis)) {
          throw failure;
        }
      }
    }
  }

  /**
   * Logs a failure, unless it is a refusal. That shows in the state of the resource or the node.
   */
  public static void logUnlessRefused(String what, Throwable failure) {
    if (!(cause(failure) instanceof RestanteException)) {
      FailureLog.failed(what, cause(failure));
    }
  }

  private static boolean isTransient(RuntimeException failure) {
    return cause(failure) instanceof RestanteException refusal
        ? TRANSIENT.contains(refusal.code())
        : DatabaseErrors.mayPass(failure);
  }

  private static Throwable cause(Throwable failure) {
    return failure instanceof CompletionException ? failure.getCause() : failure;
  }

  /** Returns false if the node stops. */
  private static boolean pause(long millis) {
    try {
      Thread.sleep(millis);
      return true;
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}

package io.restante.queue.message;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import java.time.Duration;

/**
 * The counters of a queue are inconsistent. The transaction must not be committed, because it may
 * have changed something before it noticed this.
 */
public final class ContradictionException extends RestanteException {
  /** The Retry-After of requests that fail until an administrator repairs the queue. */
  static final Duration REPAIR_RETRY_AFTER = Duration.ofMinutes(1);

  private static final long serialVersionUID = 1L;

  ContradictionException() {
    super(
        ErrorCode.RECOVERY_REQUIRED,
        "The counters of the queue are inconsistent. An administrator must repair the queue.",
        REPAIR_RETRY_AFTER);
  }

  /** Throws this exception unless a condition holds. */
  public static void unless(boolean consistent) {
    if (!consistent) {
      throw new ContradictionException();
    }
  }
}

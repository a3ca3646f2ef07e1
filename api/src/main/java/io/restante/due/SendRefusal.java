package io.restante.due;

import io.restante.error.ErrorCode;
import java.time.Duration;
import java.time.Instant;

/**
 * The reason why a schedule or the deadline of a saga could not send. Restante tries again.
 *
 * @param code the error of the last attempt
 * @param since the time of the first refused attempt
 */
public record SendRefusal(ErrorCode code, Instant since) {
  /** The longest time between two attempts. */
  public static final Duration LONGEST_WAIT = Duration.ofSeconds(60);

  /**
   * Returns when an attempt is repeated that was refused now. The wait begins with one second, and
   * doubles.
   */
  public Instant nextAttempt(Instant now) {
    long waited = Math.max(0, now.getEpochSecond() - since.getEpochSecond());
    return Instant.ofEpochSecond(
        now.getEpochSecond() + Math.min(waited + 1, LONGEST_WAIT.toSeconds()));
  }
}

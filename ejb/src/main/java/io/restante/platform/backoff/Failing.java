package io.restante.platform.backoff;

import java.time.Instant;

/**
 * A back-off as operators see it: the code of the last failure, the time of the first failure, and
 * the time of the next probe.
 */
public record Failing(String code, Instant since, Instant nextAt) {
  /** Returns the state for the columns of a row, or null if it does not back off. */
  public static Failing of(String code, Instant since, Instant nextAt) {
    return since == null ? null : new Failing(code, since, nextAt);
  }
}

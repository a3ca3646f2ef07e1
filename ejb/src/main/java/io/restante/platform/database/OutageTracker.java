package io.restante.platform.database;

import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Tracks a period in which the database accepts no writes. It provides one log line for the
 * beginning and one for the end, and only counts the failures between them.
 */
final class OutageTracker {
  /** A full database still commits some writes, so one commit between failures ends nothing. */
  static final Duration RECOVERY_DELAY = Duration.ofSeconds(5);

  private final LongSupplier nanos;
  private long began;
  private long lastFailure;
  private long failures;

  OutageTracker(LongSupplier nanos) {
    this.nanos = nanos;
  }

  /** Counts a failure. Returns the line for the log if it is the first one. */
  synchronized Optional<String> failed(String description) {
    lastFailure = nanos.getAsLong();
    if (failures++ > 0) {
      return Optional.empty();
    }
    began = lastFailure;
    return Optional.of(
        "The database is unavailable. " + description + ". Further failures are only counted.");
  }

  /** Returns the line for the log if a commit ends the outage. */
  synchronized Optional<String> committed() {
    if (failures == 0 || nanos.getAsLong() - lastFailure < RECOVERY_DELAY.toNanos()) {
      return Optional.empty();
    }
    String line =
        "The database is available again. Failures: %d within %d s."
            .formatted(failures, Duration.ofNanos(lastFailure - began).toSeconds());
    failures = 0;
    return Optional.of(line);
  }
}

package io.restante.monitoring.sample;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A resolution of charts: the length of a time step, and how long its samples are kept. */
enum SampleResolution {
  MINUTE(1, Duration.ofHours(3)),
  QUARTER(15, Duration.ofDays(3)),
  HOUR(60, Duration.ofDays(30));

  /** A client computes its range a moment earlier than the server, and with its own clock. */
  private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(5);

  private final int minutes;
  private final Duration kept;

  SampleResolution(int minutes, Duration kept) {
    this.minutes = minutes;
    this.kept = kept;
  }

  /** Returns the finest resolution whose samples reach back to a time. */
  static Optional<SampleResolution> reaching(Instant from, Instant now) {
    return Stream.of(values()).filter(span -> !from.isBefore(span.keptSince(now))).findFirst();
  }

  int minutes() {
    return minutes;
  }

  Duration length() {
    return Duration.ofMinutes(minutes);
  }

  Instant keptSince(Instant now) {
    return now.minus(kept).minus(MAX_CLOCK_SKEW);
  }

  /** Returns the end of the step that contains a time. A step includes its end. */
  Instant endOf(Instant time) {
    long millis = length().toMillis();
    return Instant.ofEpochMilli(-Math.floorDiv(-time.toEpochMilli(), millis) * millis);
  }

  /** Returns the ends of the steps from one time to another, both included. */
  List<Instant> steps(Instant from, Instant to) {
    Instant last = endOf(to);
    return Stream.iterate(endOf(from), end -> !end.isAfter(last), end -> end.plus(length()))
        .toList();
  }
}

package io.restante.identifier;

import io.restante.error.ValidationFailedException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** The rule for times that the database stores: the years 0 to 9999, in milliseconds. */
public final class Times {
  private static final Instant FIRST = Instant.parse("0000-01-01T00:00:00Z");
  private static final Instant LAST = Instant.parse("9999-12-31T23:59:59.999Z");

  private Times() {}

  /**
   * Returns the time, cut to milliseconds. Returns null for null.
   *
   * @param field the name of the field, for the error
   * @throws ValidationFailedException if the year is out of bounds
   */
  public static Instant require(String field, Instant time) {
    if (time == null) {
      return null;
    }
    Instant cut = time.truncatedTo(ChronoUnit.MILLIS);
    if (cut.isBefore(FIRST) || cut.isAfter(LAST)) {
      throw new ValidationFailedException(field, "must be in the years 0 to 9999");
    }
    return cut;
  }

  /** Returns the time, or the last one that can be stored if it is later. */
  public static Instant atMostLast(Instant time) {
    return time.isAfter(LAST) ? LAST : time;
  }
}

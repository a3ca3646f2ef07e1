package io.restante.engine.body;

import io.restante.identifier.Times;
import java.time.Instant;

/**
 * Reads the expiry of a JMS or AMQP message. Programs write "never" as a time to live of {@code
 * Long.MAX_VALUE}. Their clients add it to the clock, so the sum overflows to the distant past.
 */
public final class AbsoluteExpiry {
  /** The last time that can be stored. It stands for "never" where no expiry means a default. */
  public static final Instant LAST = Times.atMostLast(Instant.MAX);

  private static final long FIRST_MILLIS = Instant.parse("0000-01-01T00:00:00Z").toEpochMilli();

  private AbsoluteExpiry() {}

  /** Returns true for milliseconds since 1970 that are outside the years 0 to 9999. */
  static boolean isNever(long millis) {
    return millis < FIRST_MILLIS || millis > LAST.toEpochMilli();
  }

  /** Returns the time for milliseconds since 1970, or null if they are 0 or mean "never". */
  public static Instant of(long millis) {
    return millis == 0 || isNever(millis) ? null : Instant.ofEpochMilli(millis);
  }
}

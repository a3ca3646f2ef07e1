package io.restante.client.outbox;

import io.restante.client.database.Dialect;
import java.time.Duration;

/** The waits whose ends are stored: the delays of retries and the lease of the sender. */
final class Waits {
  static final Duration LONGEST = Duration.ofMinutes(5);

  private Waits() {}

  /**
   * Returns the SQL condition that the wait in this column has ended. An end that is too far away
   * shows that the clock was set back, as on a device without a battery. Such a wait has ended too.
   */
  static String hasEnded(String column, Dialect dialect) {
    return "(" + column + " - " + dialect.now() + ") NOT BETWEEN 1 AND " + 2 * LONGEST.toMillis();
  }
}

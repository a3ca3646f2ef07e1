package io.restante.client.outbox;

import io.restante.client.database.Dialect;
import io.restante.client.error.RestanteClientException;
import io.restante.client.json.JsonObject;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Counts the wait of an envelope in the outbox against its {@code ttlSeconds}.
 *
 * <p>The clock of SQLite is that of a device, which jumps if the network corrects it. So there,
 * only the time counts that the uptime of the machine shows too.
 */
final class TimeToLive {
  static final String COLUMNS = ", stored_at, stored_uptime";

  private static final String FIELD = "ttlSeconds";

  /** The default of the server's {@code restante.mailbox.ttl.minimum}. */
  private static final long MIN_SECONDS = 60;

  private TimeToLive() {}

  /** Returns the SQL for the values of {@link #COLUMNS}. */
  static String values(Dialect dialect) {
    return ", " + dialect.now() + ", " + (dialect == Dialect.SQLITE ? uptimeMillis() : "NULL");
  }

  /** Returns the SQL for the columns that {@link #age} reads. */
  static String selected(Dialect dialect) {
    return dialect.now() + " - stored_at AS waited, stored_uptime";
  }

  /** Returns the time that a row has certainly waited. It is zero without a time to live. */
  static Duration age(ResultSet row) throws SQLException {
    long millis = row.getLong("waited");
    long then = row.getLong("stored_uptime");
    if (!row.wasNull()) {
      long now = uptimeMillis();
      // A lower uptime means that the machine has restarted.
      millis = Math.min(millis, now >= then ? now - then : now);
    }
    return Duration.ofMillis(Math.max(0, millis));
  }

  static boolean hasPassed(String json, Duration age) {
    return age.toSeconds() > 0 && age.toSeconds() >= JsonObject.parse(json).number(FIELD);
  }

  /** Returns the item with the rest of its time to live, as far as a server allows it. */
  static JsonObject shortened(String json, Duration age) {
    JsonObject item = JsonObject.parse(json);
    if (age.toSeconds() == 0) {
      return item;
    }
    long whole = item.number(FIELD);
    return item.with(FIELD, Math.min(whole, Math.max(whole - age.toSeconds(), MIN_SECONDS)));
  }

  static RestanteClientException expired() {
    return RestanteClientException.of(
        JsonObject.of("code", "EXPIRED")
            .with(
                "detail",
                "The time to live has passed before the server confirmed the envelope."
                    + " An attempt may have arrived."));
  }

  /** On Linux, macOS and Windows, this clock counts from the start of the machine. */
  private static long uptimeMillis() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }
}

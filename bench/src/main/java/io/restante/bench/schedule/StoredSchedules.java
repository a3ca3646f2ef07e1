package io.restante.bench.schedule;

import io.restante.bench.JdbcSystem;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.locks.LockSupport;

/** The rows of schedules. Planning 100,000 again over REST would take much longer than a round. */
record StoredSchedules(JdbcSystem jdbc) {
  private static final Duration POLL = Duration.ofMillis(100);

  /** Lets the periods of all schedules begin at one instant in the near future, and returns it. */
  Instant makeDueSoon(ScheduleSet set) {
    Clock clock = Clock.systemUTC();
    Instant dueAt =
        clock.instant().truncatedTo(ChronoUnit.SECONDS).plusSeconds(2L + set.schedules() / 15_000);
    LocalDateTime time = LocalDateTime.ofInstant(dueAt, ZoneOffset.UTC);
    execute(
        "UPDATE schedule SET starts_at = ?, next_at = ?, due_at = ? WHERE name LIKE ?",
        time,
        time,
        time,
        set.prefix() + "%");
    if (clock.instant().isAfter(dueAt)) {
      throw new IllegalStateException("The schedules were due before they were planned.");
    }
    return dueAt;
  }

  /** Waits until no schedule is due at this instant. */
  void awaitDecided(Instant dueAt) {
    LocalDateTime time = LocalDateTime.ofInstant(dueAt, ZoneOffset.UTC);
    while (execute("SELECT EXISTS (SELECT 1 FROM schedule WHERE due_at = ?)", time) > 0) {
      LockSupport.parkNanos(POLL.toNanos());
    }
  }

  void requireSentOnce(ScheduleSet set, Instant dueAt) {
    long sent =
        execute(
            "SELECT count(*) FROM queue q JOIN queue_message m ON m.queue_id = q.id WHERE q.name LIKE ? AND m.message_id LIKE ?",
            set.prefix() + "%",
            "%@" + dueAt);
    if (sent != set.schedules()) {
      throw new IllegalStateException(set + " sent " + sent + " messages.");
    }
  }

  /** Returns the first value of a query, or the number of changed rows. */
  private long execute(String sql, Object... parameters) {
    try (Connection connection = jdbc.connect();
        PreparedStatement statement = connection.prepareStatement(sql)) {
      connection.setAutoCommit(true);
      for (int i = 0; i < parameters.length; i++) {
        statement.setObject(i + 1, parameters[i]);
      }
      if (!statement.execute()) {
        return statement.getUpdateCount();
      }
      try (ResultSet row = statement.getResultSet()) {
        row.next();
        return row.getLong(1);
      }
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }
}

package io.restante.client.outbox;

import io.restante.client.concurrent.Deadline;
import io.restante.client.database.Database;
import io.restante.client.database.Dialect;
import io.restante.client.database.Sql;
import java.sql.SQLException;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.UUID;

/**
 * The right to send, in the only row of {@code restante_sender}. Each statement locks this row and
 * commits at once. After a crash the lease expires. One thread uses this class.
 *
 * <p>The order does not depend on the lease. Each request begins with the lowest unconfirmed row,
 * so a request of a replaced sender causes only duplicates.
 */
final class SenderLease {
  private final String holder = UUID.randomUUID().toString();
  private final Database database;
  private final Dialect dialect;
  private final Duration duration;
  private Deadline renewal = Deadline.in(Duration.ZERO);
  private long fence;

  SenderLease(Database database, Dialect dialect, Duration duration) {
    this.database = database;
    this.dialect = dialect;
    this.duration = duration;
  }

  /**
   * Takes or renews the lease after each third of its duration. Returns the fence if this process
   * holds it.
   */
  OptionalLong hold() {
    if (renewal.hasPassed()) {
      Deadline next = Deadline.in(duration.dividedBy(3));
      fence = database.autoCommit(this::takeOrRenew);
      renewal = next;
    }
    return fence == 0 ? OptionalLong.empty() : OptionalLong.of(fence);
  }

  /**
   * Returns true if any process sends from the database of a connection, or has stopped less than a
   * grace period ago. Locks nothing.
   */
  static boolean wasHeld(Sql sql, Dialect dialect, Duration grace) throws SQLException {
    String ended = Waits.hasEnded("lease_until + " + grace.toMillis(), dialect);
    return sql.number("SELECT COUNT(*) FROM restante_sender WHERE NOT (" + ended + ")") == 1;
  }

  /** Keeps the time of the end, for {@link #wasHeld}. */
  void release() {
    String end = "UPDATE restante_sender SET lease_until = " + dialect.now() + " WHERE holder = ?";
    database.autoCommit(sql -> sql.update(end, holder));
  }

  private long takeOrRenew(Sql sql) throws SQLException {
    // MariaDB assigns from left to right, so the fence comes before the holder.
    String take =
        """
        UPDATE restante_sender
        SET fence = fence + CASE WHEN holder = ? THEN 0 ELSE 1 END, holder = ?, lease_until = ? + %s
        WHERE holder = ? OR %s"""
            .formatted(dialect.now(), Waits.hasEnded("lease_until", dialect));
    sql.update(take, holder, holder, duration.toMillis(), holder);
    return sql.number("SELECT fence FROM restante_sender WHERE holder = ?", holder);
  }
}

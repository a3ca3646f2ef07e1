package io.restante.platform.time;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

/**
 * Gives the application its time, from two clocks: those of the node and of the database. A
 * deletion by age cannot be undone, so it needs clocks that agree.
 *
 * <p>Leases, delays and outbox events go on while the clocks differ, and their stored times outlast
 * the difference. So the node then works by the clock that has not stepped. If the clocks have
 * never agreed, it works by the earlier one: a lease that ends too early only causes a redelivery,
 * but one that ends too late stops its message.
 *
 * <p>The database's time is that of the last query, plus the monotonic time since then. So a
 * reading costs no statement, and yet sees a step of the node's clock at once.
 */
@ApplicationScoped
public class ExpiryClock {
  /** The greatest difference at which two clocks agree. */
  public static final Duration MAX_SKEW = Duration.ofSeconds(2);

  private static final Duration RETRY_AFTER = Duration.ofSeconds(5);

  /** A session can set {@code NOW()}, but not {@code SYSDATE()}. */
  private static final String TIME =
      "SELECT CAST(UNIX_TIMESTAMP(SYSDATE(3)) * 1000 AS SIGNED INTEGER) LIMIT 1";

  private InstantSource node;
  private UnaryOperator<Instant> unadjusted;
  private LongSupplier nanos;
  private volatile Sample last;

  /** The node's time at the last comparison at which the clocks agreed, or null. */
  private volatile Sample agreed;

  /** A clock had this time at some moment between two monotonic times. */
  private record Sample(Instant time, long before, long after) {
    Instant earliestAt(long nanos) {
      return time.plusNanos(nanos - after);
    }

    /** Returns the least possible skew of a time that was read between two monotonic times. */
    Duration skewOf(Instant other, long from, long to) {
      Duration behind = Duration.between(other, earliestAt(from));
      Duration ahead = Duration.between(time.plusNanos(to - before), other);
      return Collections.max(List.of(behind, ahead, Duration.ZERO));
    }
  }

  /** For the container. */
  protected ExpiryClock() {}

  @Inject
  ExpiryClock(ServerClock clock) {
    this(clock.clock(), clock.unadjusted(), System::nanoTime);
  }

  ExpiryClock(InstantSource node, UnaryOperator<Instant> unadjusted, LongSupplier nanos) {
    this.node = node;
    this.unadjusted = unadjusted;
    this.nanos = nanos;
  }

  /** Learns the time of the database. Until the first call, the clocks do not agree. */
  public void synchronize(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      long before = nanos.getAsLong();
      try (ResultSet row = statement.executeQuery(TIME)) {
        row.next();
        learn(Instant.ofEpochMilli(row.getLong(1)), before);
      }
    }
  }

  /** Records a time that the database has had between a monotonic time and now. */
  void learn(Instant database, long before) {
    Instant system = unadjusted.apply(node.instant());
    long after = nanos.getAsLong();
    Sample sample = new Sample(database, before, after);
    if (sample.skewOf(system, before, after).compareTo(MAX_SKEW) <= 0) {
      agreed = new Sample(system, before, after);
    }
    last = sample;
  }

  public ClockReading read() {
    Sample sample = last;
    // Two monotonic times enclose the reading, so that a pause of this thread is no skew.
    long before = nanos.getAsLong();
    Instant now = node.instant();
    Instant system = unadjusted.apply(now);
    long after = nanos.getAsLong();
    if (sample == null) {
      return new ClockReading(now, now, now, false);
    }
    if (sample.skewOf(system, before, after).compareTo(MAX_SKEW) <= 0) {
      return ClockReading.agreed(now);
    }
    Instant database = sample.earliestAt(before).truncatedTo(ChronoUnit.MILLIS);
    Sample steady = agreed;
    boolean followsDatabase =
        steady == null
            ? database.isBefore(system)
            : steady.skewOf(database, before, after).compareTo(steady.skewOf(system, before, after))
                < 0;
    return new ClockReading(followsDatabase ? database : now, now, database, false);
  }

  /** Returns the clock of the application, which shows {@link ClockReading#now}. */
  @Produces
  public Clock clock() {
    InstantSource source = () -> read().now();
    return source.withZone(ZoneOffset.UTC);
  }

  @Produces
  @ForExpiry
  Clock clockForExpiry() {
    InstantSource source = () -> read().expiryTime();
    return source.withZone(ZoneOffset.UTC);
  }

  /**
   * Returns by how much the node's clock differs from the database's, with the changes of a test.
   * Requires an earlier {@link #synchronize}.
   */
  public Duration skew() {
    long before = nanos.getAsLong();
    Instant now = node.instant();
    return last.skewOf(now, before, nanos.getAsLong());
  }

  /** See {@link ClockReading#deletionTime}. */
  public Instant deletionTime() {
    return read().deletionTime();
  }

  /** See {@link ClockReading#laterTime}. */
  public Instant laterTime() {
    return read().laterTime();
  }

  /**
   * Returns the time for a request whose purpose is to delete by age.
   *
   * @throws RestanteException UNAVAILABLE while the clocks differ
   */
  public Instant requireAgreedTime() {
    ClockReading time = read();
    if (!time.agrees()) {
      throw clocksDiffer();
    }
    return time.now();
  }

  /** Returns the refusal of work that depends on the age of items. */
  public static RestanteException clocksDiffer() {
    return new RestanteException(
        ErrorCode.UNAVAILABLE,
        "The clocks of this node and the database differ, so the age of items is unknown. Try again"
            + " when an administrator has corrected the clocks.",
        RETRY_AFTER);
  }
}

package io.restante.bench.fleet;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;

/** Lets one envelope expire in each of many sleeping mailboxes, at the same time. */
final class ExpiryRound {
  private static final Duration LIMIT = Duration.ofSeconds(20);
  private static final long TIMER_SECONDS = 5;

  private final StatementRunner sql;
  private final int mailboxes;
  private final Instant expiry;

  /** Stores the envelopes, and waits until they expire, just before a run of the timer. */
  ExpiryRound(Fleet fleet, int mailboxes) {
    this.sql = new StatementRunner(fleet.servers().database());
    this.mailboxes = mailboxes;
    Clock clock = Clock.systemUTC();
    long earliest = clock.instant().getEpochSecond() + 2 + mailboxes / 4_000;
    expiry = Instant.ofEpochSecond((earliest / TIMER_SECONDS + 1) * TIMER_SECONDS).minusMillis(200);
    fleet.stored().addExpiring(mailboxes, expiry);
    Duration left = Duration.between(clock.instant(), expiry);
    if (left.isNegative()) {
      throw new IllegalStateException("The envelopes have expired before they were stored.");
    }
    Await.during(left);
  }

  /** Returns the rate until all envelopes are gone, or until the limit. */
  double measure() {
    long start = System.nanoTime();
    String left = " FROM envelope WHERE expires_at = " + StatementRunner.literal(expiry);
    Await.until(
        "the envelopes are gone",
        () ->
            System.nanoTime() - start > LIMIT.toNanos()
                || sql.number("SELECT EXISTS (SELECT 1" + left + ")") == 0);
    double seconds = (System.nanoTime() - start) / 1e9;
    return (mailboxes - sql.number("SELECT COUNT(*)" + left)) / seconds;
  }

  /** Lets the remaining envelopes expire much later, so that they cost the next round nothing. */
  void end() {
    sql.run(
        "UPDATE envelope SET expires_at = '2100-01-01' WHERE expires_at = "
            + StatementRunner.literal(expiry));
  }
}

package io.restante.platform.flush;

import java.util.concurrent.TimeUnit;

/**
 * Knows since when the database server has run, by this node's {@code System.nanoTime()}. It keeps
 * the earliest estimate for each start, because the server's clock can be set back.
 */
final class ServerUptime {
  private long startSecond = -1;
  private long runsSince;

  /**
   * Returns a time at which the server was running, and since which it has not restarted.
   *
   * @param startedIn the second of the server's start, by its own clock
   * @param serverMillis the time of the same clock
   * @param nanos a time after the server has told both
   */
  synchronized long runsSince(long startedIn, long serverMillis, long nanos) {
    long uptime = Math.max(0, serverMillis - TimeUnit.SECONDS.toMillis(startedIn + 1));
    long estimate = nanos - TimeUnit.MILLISECONDS.toNanos(uptime);
    if (startedIn != startSecond || estimate - runsSince < 0) {
      startSecond = startedIn;
      runsSince = estimate;
    }
    return runsSince;
  }
}

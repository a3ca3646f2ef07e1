package io.restante.platform.database;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jboss.logging.Logger;

/**
 * Logs failures of the database, and errors of the program. While the database is down, every
 * request fails. So such an {@link OutageTracker} has two lines, and each other kind of failure is
 * logged at most once in ten seconds, with a count.
 *
 * <p>The log has only error numbers and names of classes, because messages of exceptions may
 * contain data.
 */
public final class FailureLog {
  private static final Logger LOG = Logger.getLogger("io.restante.database.FailureLog");
  private static final Duration INTERVAL = Duration.ofSeconds(10);

  private static final Map<String, FailureCounter> KINDS = new ConcurrentHashMap<>();
  private static final OutageTracker OUTAGE = new OutageTracker(System::nanoTime);

  private FailureLog() {}

  /**
   * Logs that something failed.
   *
   * @param what the subject of the sentence, such as {@code A transaction}. There must be few
   *     different ones, because the log counts each by itself
   */
  public static void failed(String what, Throwable failure) {
    String kind = what + " failed: " + describe(failure);
    if (DatabaseErrors.isOfDatabase(failure) && DatabaseErrors.isOfWholeDatabase(failure)) {
      OUTAGE.failed(kind).ifPresent(LOG::error);
      // The messages of all other failures may quote data.
      LOG.debug("Stack trace of a failure of the database", failure);
    } else {
      KINDS.computeIfAbsent(kind, FailureCounter::new).happened();
    }
  }

  /** Notes that the database has committed a write, which may end an outage. */
  public static void committed() {
    OUTAGE.committed().ifPresent(LOG::info);
  }

  private static String describe(Throwable failure) {
    return DatabaseErrors.rootCause(failure)
        .map(e -> "database error " + e.getErrorCode() + ", state " + e.getSQLState())
        .orElseGet(() -> failure.getClass().getName());
  }

  private static final class FailureCounter {
    private final String text;
    private long loggedAt = System.nanoTime() - INTERVAL.toNanos();
    private long unlogged;

    FailureCounter(String text) {
      this.text = text;
    }

    synchronized void happened() {
      unlogged++;
      if (System.nanoTime() - loggedAt >= INTERVAL.toNanos()) {
        LOG.error(unlogged == 1 ? text : text + " (" + unlogged + " times since the last entry)");
        loggedAt = System.nanoTime();
        unlogged = 0;
      }
    }
  }
}

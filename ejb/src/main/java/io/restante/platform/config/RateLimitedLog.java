package io.restante.platform.config;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jboss.logging.Logger;

/**
 * Logs at most 10 warnings per subject and minute. After 200 in total, each subject gets one, up to
 * 1,000 in that minute. The next logged warning says how many were left out.
 */
public final class RateLimitedLog {

  private static final long WINDOW_NANOS = Duration.ofMinutes(1).toNanos();
  private static final int MAX_LINES_PER_SUBJECT = 10;
  private static final int FLOOD_THRESHOLD = 200;
  private static final int MAX_LINES = 1_000;

  private final Consumer<String> log;
  private final LongSupplier nanos;
  private final Map<Object, Integer> lines = new HashMap<>();
  private int all;
  private long begun;
  private long leftOut;

  public RateLimitedLog(Logger log) {
    this(log::warn, System::nanoTime);
  }

  RateLimitedLog(Consumer<String> log, LongSupplier nanos) {
    this.log = log;
    this.nanos = nanos;
    this.begun = nanos.getAsLong();
  }

  public synchronized void warn(Object subject, Supplier<String> line) {
    if (nanos.getAsLong() - begun >= WINDOW_NANOS) {
      begun = nanos.getAsLong();
      lines.clear();
      all = 0;
    }
    if (all >= MAX_LINES
        || lines.merge(subject, 1, Integer::sum)
            > (all < FLOOD_THRESHOLD ? MAX_LINES_PER_SUBJECT : 1)) {
      leftOut++;
      return;
    }
    all++;
    log.accept(
        line.get()
            + (leftOut == 0
                ? ""
                : " Lines of this kind that were left out before: " + leftOut + "."));
    leftOut = 0;
  }
}

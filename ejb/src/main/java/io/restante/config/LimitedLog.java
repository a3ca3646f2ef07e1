package io.restante.config;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jboss.logging.Logger;

/**
 * Warnings that can come in floods. In each minute, the log has ten lines for a subject or, after
 * 200 lines, one. It has at most 1,000. The next line says how many were left out.
 */
public final class LimitedLog {

  private static final long WINDOW = Duration.ofMinutes(1).toNanos();
  private static final int OF_A_SUBJECT = 10;
  private static final int MANY = 200;
  private static final int OF_ALL = 1_000;

  private final Consumer<String> log;
  private final LongSupplier nanos;
  private final Map<Object, Integer> lines = new HashMap<>();
  private int all;
  private long begun;
  private long leftOut;

  public LimitedLog(Logger log) {
    this(log::warn, System::nanoTime);
  }

  LimitedLog(Consumer<String> log, LongSupplier nanos) {
    this.log = log;
    this.nanos = nanos;
    this.begun = nanos.getAsLong();
  }

  public synchronized void warn(Object subject, Supplier<String> line) {
    if (nanos.getAsLong() - begun >= WINDOW) {
      begun = nanos.getAsLong();
      lines.clear();
      all = 0;
    }
    if (all >= OF_ALL || lines.merge(subject, 1, Integer::sum) > (all < MANY ? OF_A_SUBJECT : 1)) {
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

package io.restante.test.harness;

import java.time.Duration;

/**
 * The clock of a server that was started with {@code restante.clock.adjustable}. It can be set by
 * an offset. It can also let time pass for rate limits and for settings that are read again. It
 * uses system properties, which the server reads while it runs.
 */
final class ServerClock {

  private static final String OFFSET = "restante.clock.offset-millis";
  private static final String PASSED = "restante.clock.passed-millis";

  private final SystemProperties properties;
  private Duration offset = Duration.ZERO;

  ServerClock(SystemProperties properties) {
    this.properties = properties;
  }

  synchronized Duration offset() {
    return offset;
  }

  synchronized void setOffset(Duration wanted) {
    properties.set(OFFSET, Long.toString(wanted.toMillis()));
    offset = wanted;
  }

  /** Adds to the server's own number, which an earlier test may have raised. */
  synchronized void pass(Duration time) {
    long passed = properties.get(PASSED).map(Long::parseLong).orElse(0L);
    properties.set(PASSED, Long.toString(passed + time.toMillis()));
  }
}

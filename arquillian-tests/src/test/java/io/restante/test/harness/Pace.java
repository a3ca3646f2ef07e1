package io.restante.test.harness;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/** The pace of clients that keep a server under load while a test kills or stops something. */
public final class Pace {

  private static final long PAUSE_NANOS = Duration.ofMillis(300).toNanos();

  private Pace() {}

  /**
   * Pauses a client between two requests. This leaves processor time to a server that starts, and
   * to tests on other servers. With {@code -Psoak} there is no pause.
   */
  public static void pause() {
    if (!Soak.ON) {
      LockSupport.parkNanos(PAUSE_NANOS);
    }
  }

  /** Pauses a client that cannot work now. With {@code -Psoak}, it would otherwise spin. */
  public static void idle() {
    LockSupport.parkNanos(Soak.ON ? PAUSE_NANOS / 10 : PAUSE_NANOS);
  }
}

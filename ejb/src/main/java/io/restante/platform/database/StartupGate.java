package io.restante.platform.database;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.config.ProcessState;
import jakarta.enterprise.inject.spi.Extension;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * Knows whether the application has started. This may be long after the deployment.
 *
 * <p>This is an extension of CDI, because the container creates extensions first. So the duration
 * of the start counts from the beginning of the deployment.
 */
public class StartupGate implements Extension {
  private static final Duration RETRY_AFTER = Duration.ofSeconds(2);

  /** Well below the five minutes after which WildFly gives up a deployment. */
  private static final Duration STARTUP_TIMEOUT = Duration.ofMinutes(2);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  private final long began = System.nanoTime();
  private volatile Duration duration;

  public void complete() {
    duration = Duration.ofNanos(System.nanoTime() - began);
  }

  public boolean isComplete() {
    return duration != null;
  }

  /** Returns how long the start took. */
  public Duration duration() {
    return duration;
  }

  /** Waits for the start while the server itself starts, for a caller that is being deployed. */
  void awaitWithServer() {
    while (!isComplete()
        && System.nanoTime() - began < STARTUP_TIMEOUT.toNanos()
        && !Thread.currentThread().isInterrupted()
        && ProcessState.isStarting()) {
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    }
  }

  /** Fails with {@code UNAVAILABLE} until the application has started. */
  public void require() {
    if (!isComplete()) {
      throw new RestanteException(
          ErrorCode.UNAVAILABLE,
          "This node is starting and waits for its database. Send the request again.",
          RETRY_AFTER);
    }
  }
}

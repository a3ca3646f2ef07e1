package io.restante.platform.http;

import java.time.Duration;
import java.util.concurrent.Future;

/** Runs a short task after a delay, unless it is cancelled. */
public interface TimeoutScheduler {
  Future<?> set(Runnable task, Duration delay);
}

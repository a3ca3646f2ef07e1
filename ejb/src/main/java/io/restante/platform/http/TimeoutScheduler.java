package io.restante.platform.http;

import java.time.Duration;
import java.util.concurrent.Future;

/**
 * Schedules the task that aborts an HTTP call at its timeout. The task must be short. The caller
 * cancels it if the call ends in time.
 */
public interface TimeoutScheduler {
  Future<?> set(Runnable task, Duration delay);
}

package io.restante.client.worker;

import io.restante.client.concurrent.Loop;
import io.restante.error.ErrorCode;
import java.time.Instant;

/**
 * The state of a worker, for health checks.
 *
 * @param code the code of the latest failure if the worker is paused or failing, otherwise null
 * @param since the time at which the worker began to run, ceased to run, or was closed
 */
public record WorkerState(Status status, String code, Instant since) {
  /** Whether a worker receives. */
  public enum Status {
    /** The latest poll has not failed. */
    RUNNING,
    /** The queue or group is paused. The worker continues when it is resumed. */
    PAUSED,
    /** The latest poll has failed, and the worker repeats it. */
    FAILING,
    /** The application has closed the worker. */
    CLOSED
  }

  static WorkerState of(Loop.Health health) {
    if (health.code() == null) {
      return new WorkerState(Status.RUNNING, null, health.since());
    }
    boolean paused = health.code().equals(ErrorCode.DISPATCH_PAUSED.name());
    return new WorkerState(paused ? Status.PAUSED : Status.FAILING, health.code(), health.since());
  }
}

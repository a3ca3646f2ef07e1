package io.restante.installation;

import io.restante.platform.dispatch.DispatchState;
import java.time.Instant;

/**
 * Shows whether the installation is running, paused or restored, and the work that waits for a
 * resume.
 *
 * @param since the time of the last change of the state
 * @param forwards the number of queues that have a forward
 * @param pushes the number of queues and groups that have a push
 */
public record DispatchStatus(
    DispatchState state, Instant since, Overdue overdue, long forwards, long pushes) {
  /** The numbers of sagas whose deadline has passed, and of schedules that are due. */
  public record Overdue(long sagas, long schedules) {}
}

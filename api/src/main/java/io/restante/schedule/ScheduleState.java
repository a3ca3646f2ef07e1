package io.restante.schedule;

/** The state of a schedule. */
public enum ScheduleState {
  /** Sends by its plan. */
  ACTIVE,
  /** The last attempt was refused. Restante tries again. */
  REFUSED,
  /** Skips the occurrences that become due. */
  PAUSED,
  /** Has no occurrence left. */
  ENDED
}

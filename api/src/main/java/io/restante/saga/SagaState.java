package io.restante.saga;

/** The state of a saga. */
public enum SagaState {
  /** The process is running. */
  RUNNING,
  /** The deadline has passed, and its item was sent. The client decides how to continue. */
  TIMED_OUT,
  /** The process has succeeded. This state is final. */
  COMPLETED,
  /** The undo items were sent. This state is final. */
  CANCELLED;

  /** Returns true if the saga cannot change any more. */
  public boolean isFinal() {
    return this == COMPLETED || this == CANCELLED;
  }
}

package io.restante.platform.dispatch;

/** The state of the whole installation. The names are stored. */
public enum DispatchState {
  RUNNING,
  /**
   * As {@link #PAUSED}, but only administrators are served, and no command runs. So no number is
   * assigned until an administrator has raised the sequences.
   */
  RESTORED,
  /** Receives are refused, and background work neither sends nor deletes. */
  PAUSED
}

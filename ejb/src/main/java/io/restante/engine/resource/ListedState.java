package io.restante.engine.resource;

/** A state by which lists are filtered. A resource can be both paused and inconsistent. */
public enum ListedState {
  /** Neither paused nor inconsistent. */
  RUNNING,
  PAUSED,
  /** The counters do not match the rows, so the resource accepts no writes until it is repaired. */
  INCONSISTENT
}

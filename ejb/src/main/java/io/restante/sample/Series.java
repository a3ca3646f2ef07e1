package io.restante.sample;

/** A line of a chart. The first four count what happened in a step. */
public enum Series {
  SENT,
  LEASED,
  FINISHED,
  PARKED,
  STORED,
  DEAD,
  OLDEST_SECONDS
}

package io.restante.monitoring.sample;

/** A line of a chart. The first five count what happened in a step. */
public enum ChartSeries {
  SENT,
  LEASED,
  FINISHED,
  PARKED,
  EXPIRED,
  STORED,
  DEAD,
  OLDEST_SECONDS
}

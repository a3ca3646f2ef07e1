package io.restante.monitoring.sample;

/**
 * A time series in the charts of a resource. {@code SENT} to {@code EXPIRED} count what happened in
 * a step. The others are the values at the end of the step.
 */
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

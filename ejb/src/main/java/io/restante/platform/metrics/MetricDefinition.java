package io.restante.platform.metrics;

/**
 * The name of a metric, as Prometheus shows it, and its help text.
 *
 * @param help one sentence without a full stop
 */
public record MetricDefinition(String name, String help) {}

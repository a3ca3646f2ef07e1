package io.restante.monitoring.sample;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * The time series of a resource, for its charts.
 *
 * @param ends the end of each step, oldest first. The last step may not have ended yet
 * @param values one value for each step
 */
public record SampleHistory(
    Duration step, List<Instant> ends, Map<ChartSeries, List<Long>> values) {}

package io.restante.web.operator;

import io.restante.monitoring.sample.ChartSeries;
import io.restante.monitoring.sample.SampleHistory;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * The samples of a resource: one value for each step. A list is absent if the kind has no such
 * value.
 */
@Schema(name = "Samples")
public record SampleView(
    long stepSeconds,
    List<Instant> at,
    List<Long> sent,
    List<Long> leased,
    List<Long> finished,
    List<Long> parked,
    List<Long> stored,
    List<Long> dead,
    List<Long> oldestSeconds,
    List<Long> expired) {
  static SampleView of(SampleHistory history) {
    Map<ChartSeries, List<Long>> values = history.values();
    return new SampleView(
        history.step().toSeconds(),
        history.ends(),
        values.get(ChartSeries.SENT),
        values.get(ChartSeries.LEASED),
        values.get(ChartSeries.FINISHED),
        values.get(ChartSeries.PARKED),
        values.get(ChartSeries.STORED),
        values.get(ChartSeries.DEAD),
        values.get(ChartSeries.OLDEST_SECONDS),
        values.get(ChartSeries.EXPIRED));
  }
}

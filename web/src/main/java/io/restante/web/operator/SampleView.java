package io.restante.web.operator;

import io.restante.sample.History;
import io.restante.sample.Series;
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
  static SampleView of(History history) {
    Map<Series, List<Long>> values = history.values();
    return new SampleView(
        history.step().toSeconds(),
        history.ends(),
        values.get(Series.SENT),
        values.get(Series.LEASED),
        values.get(Series.FINISHED),
        values.get(Series.PARKED),
        values.get(Series.STORED),
        values.get(Series.DEAD),
        values.get(Series.OLDEST_SECONDS),
        values.get(Series.EXPIRED));
  }
}

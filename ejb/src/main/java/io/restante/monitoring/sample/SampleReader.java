package io.restante.monitoring.sample;

import io.restante.access.Caller;
import io.restante.access.service.AccessControl;
import io.restante.error.ValidationFailedException;
import io.restante.identifier.Address;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Reads committed samples, without locks. */
@Stateless
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class SampleReader {
  /** The time in which new dead letters and expired messages need attention. */
  public static final Duration ATTENTION_WINDOW = Duration.ofHours(1);

  private static final Duration DEFAULT_RANGE = Duration.ofHours(3);

  @Inject private AccessControl access;
  @Inject private SamplingRoundStore rounds;
  @Inject private LastSampleStore last;
  @Inject private SampleStore samples;
  @Inject private Clock clock;

  /**
   * Returns the steps of a resource, as far as rounds have run.
   *
   * @param from null for three hours ago
   * @param to null for now
   */
  public <A extends Address> SampleHistory read(
      Caller caller, SampledKind<A> kind, A address, Instant from, Instant to) {
    access.requireAny(caller, kind.readers(), address);
    long subject = kind.requireId(caller, address);
    Instant now = clock.instant();
    Instant begin = from == null ? now.minus(DEFAULT_RANGE) : from;
    SampleResolution span =
        SampleResolution.reaching(begin, now)
            .orElseThrow(
                () -> new ValidationFailedException("from", "must be at most 30 days ago"));
    if (to != null && !to.isAfter(begin)) {
      throw new ValidationFailedException("to", "must be later than from, by default 3 hours ago");
    }
    SamplingRound round = rounds.read();
    List<Instant> ends =
        round.lastAt() == null || begin.isAfter(now)
            ? List.of()
            : span.steps(
                Collections.max(List.of(begin, round.firstAt())),
                Collections.min(List.of(now, round.lastAt())));
    List<CounterSample> steps = steps(span, ends, kind.source().code(), subject);
    int shown =
        to == null || to.isAfter(now)
            ? ends.size()
            : (int) ends.stream().filter(end -> !end.isAfter(span.endOf(to))).count();
    Map<ChartSeries, List<Long>> values = new EnumMap<>(ChartSeries.class);
    for (ChartSeries series : kind.source().series()) {
      values.put(series, steps.stream().limit(shown).map(step -> step.value(series)).toList());
    }
    return new SampleHistory(span.length(), ends.subList(0, shown), values);
  }

  /**
   * Returns a sample for each step. One without a row has the values with which the next begins.
   */
  private List<CounterSample> steps(
      SampleResolution span, List<Instant> ends, int kind, long subject) {
    CounterSample quiet = last.quiet(kind, subject);
    Map<Instant, SampleStore.Step> rows = samples.read(span, ends, kind, subject);
    CounterSample[] steps = new CounterSample[ends.size()];
    for (int i = steps.length - 1; i >= 0; i--) {
      SampleStore.Step row = rows.get(ends.get(i));
      steps[i] = row == null ? quiet : row.values();
      quiet = row == null ? quiet : row.before();
    }
    return List.of(steps);
  }

  /**
   * Returns how many messages the samples of the last hour count as parked or expired, by resource.
   */
  public Map<Long, Long> recently(ChartSeries series, int kind, List<Long> subjects) {
    Instant now = clock.instant();
    return subjects.isEmpty()
        ? Map.of()
        : samples.sum(
            series,
            SampleResolution.MINUTE.steps(now.minus(ATTENTION_WINDOW), now),
            kind,
            subjects);
  }
}

package io.restante.monitoring.sample;

import io.restante.platform.time.ExpiryClock;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Samples the counters of all resources in one round each minute, and deletes old samples.
 *
 * <p>A round locks the row of {@code sample_round}, and then the rows that it writes. It locks no
 * counters, so it delays no request. If a node dies during a round, nothing of it is stored, and
 * the next round includes its minute.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
public class Sampler {
  /** If a kind has more resources and allows it, a round samples only a part of them. */
  private static final int ROUND_BUDGET = 100_000;

  @Inject @Any private Instance<SampledKind<?>> kinds;
  @Inject private SamplingRoundStore rounds;
  @Inject private LastSampleStore last;
  @Inject private SampleStore samples;
  @Inject private Clock clock;
  @Inject private ExpiryClock expiryClock;

  /** Stores the samples of the minute that has ended, unless another node does it. */
  public void storeRound() {
    Instant minute = clock.instant().truncatedTo(ChronoUnit.MINUTES);
    SamplingRound round = rounds.lockIfFree().filter(locked -> !locked.covers(minute)).orElse(null);
    if (round == null) {
      return;
    }
    for (SampledKind<?> sampled : inOrder()) {
      SampledKind.Source kind = sampled.source();
      long parts = (sampled.sizeForBudget() + ROUND_BUDGET - 1) / ROUND_BUDGET;
      // Only one round ignores the growth after a restore, so this round must see all resources.
      IdRange ids =
          parts > 1 && round.comparable() ? last.ids(kind).part(parts, minute) : IdRange.ALL;
      List<LastSampleStore.ChangedCounters> page = List.of();
      do {
        long after = page.isEmpty() ? ids.after() : page.get(page.size() - 1).subject();
        page = last.changed(sampled, clock.instant(), minute, new IdRange(after, ids.last()));
        store(kind, page, round, minute);
      } while (page.size() == LastSampleStore.PAGE_SIZE);
    }
    rounds.save(round.next(minute));
  }

  private void store(
      SampledKind.Source source,
      List<LastSampleStore.ChangedCounters> page,
      SamplingRound round,
      Instant minute) {
    int kind = source.code();
    List<LastSampleStore.LastSampleRow> rows = new ArrayList<>();
    List<SampleStore.Step> steps = new ArrayList<>();
    for (LastSampleStore.ChangedCounters counters : page) {
      CounterSample now = counters.now();
      CounterSample before = counters.before();
      CounterSample growth = now.since(before, source.finishesByExpiry());
      CounterSample step = round.comparable() ? growth : growth.onlyParked();
      rows.add(
          new LastSampleStore.LastSampleRow(
              kind, counters, step, round.minutesUntil(minute), minute));
      if (before.oldestSeconds() != null
          || !step.equals(CounterSample.quiet(before.stored(), before.dead(), null))) {
        for (SampleResolution span : SampleResolution.values()) {
          steps.add(
              new SampleStore.Step(
                  span, span.endOf(minute), kind, counters.subject(), step, before));
        }
      }
    }
    last.save(rows);
    samples.add(steps);
  }

  /**
   * Makes the next round ignore the growth of counters, because this transaction raises them. So
   * charts show no jump.
   */
  @TransactionAttribute(TransactionAttributeType.MANDATORY)
  public void forgetGrowth() {
    rounds.forgetGrowth();
  }

  /** Deletes up to {@code limit} old samples. Returns how many. */
  public int deleteOld(int limit) {
    int deleted = 0;
    for (SampleResolution span : SampleResolution.values()) {
      deleted +=
          deleted < limit
              ? samples.deleteOld(span, expiryClock.deletionTime(), limit - deleted)
              : 0;
    }
    return deleted;
  }

  /** Deletes up to {@code limit} last samples of deleted resources. Returns their ascending ids. */
  public List<Long> deleteOrphans(SampledKind.Source kind, long after, int limit) {
    return last.deleteOrphans(kind, after, limit);
  }

  private List<SampledKind<?>> inOrder() {
    return kinds.stream().sorted(Comparator.comparingInt(kind -> kind.source().code())).toList();
  }
}

package io.restante.monitoring.overview;

import io.restante.monitoring.sample.ChartSeries;
import io.restante.monitoring.sample.SampleReader;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Reports to the overview the resources that got dead letters within the last hour. The count is
 * the sum of the metric samples, plus the growth of the counter since the last sample.
 */
@ApplicationScoped
public class NewDeadLetters {
  @Inject private SampleReader samples;

  /**
   * Adds the entries of a kind with dead letters.
   *
   * @param rows they have the last sample with the alias {@code s}
   * @param counters the columns of the kind
   * @param others the further conditions of the kind
   */
  public void check(
      OverviewBuilder overview,
      OverviewBuilder.Rows rows,
      Counters counters,
      AttentionCondition... others) {
    List<OverviewBuilder.ResourceAttention> found =
        rows.find(
            Stream.concat(Stream.of(counters.condition()), Stream.of(others))
                .toArray(AttentionCondition[]::new));
    Map<Long, Long> sampled =
        samples.recently(
            ChartSeries.PARKED,
            counters.kind(),
            found.stream()
                .filter(NewDeadLetters::isOfDeadLetters)
                .map(OverviewBuilder.ResourceAttention::id)
                .toList());
    for (OverviewBuilder.ResourceAttention each : found) {
      overview.add(
          isOfDeadLetters(each)
              ? counted(each.entry(), sampled.getOrDefault(each.id(), 0L))
              : each.entry());
    }
  }

  /**
   * The counters of a kind.
   *
   * @param kind the code of its samples
   * @param parked the column that counts all messages that were ever parked
   * @param present the column that counts the present dead letters
   */
  public record Counters(int kind, String parked, String present) {
    /** Selects the growth since the last sample as count, and the present number as code. */
    private AttentionCondition condition() {
      String unsampled = "GREATEST(0, " + parked + " - COALESCE(s.total_parked, 0))";
      return AttentionCondition.of(
              AttentionReason.DEAD_LETTERS,
              "(%s > 0 AND (%s > 0 OR s.parked_at > clock.now - INTERVAL %d SECOND))"
                  .formatted(present, unsampled, SampleReader.ATTENTION_WINDOW.toSeconds()))
          .withCount(unsampled)
          .withCode(present);
    }
  }

  private static boolean isOfDeadLetters(OverviewBuilder.ResourceAttention found) {
    return found.entry().reason() == AttentionReason.DEAD_LETTERS;
  }

  /** Dead letters that were redriven or cancelled since then do not count. */
  private static Attention counted(Attention selected, long sampled) {
    long count = Math.min(selected.count() + sampled, Long.parseLong(selected.code()));
    return new Attention(selected.reason(), selected.resource(), count, null, null);
  }
}

package io.restante.queue.diagnosis;

import io.restante.monitoring.overview.OverviewBuilder;
import io.restante.monitoring.overview.OverviewFinding;
import io.restante.monitoring.overview.OverviewPart;
import io.restante.monitoring.sample.ChartSeries;
import io.restante.monitoring.sample.SampleReader;
import io.restante.queue.administration.QueueDescription;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;

/** Reports to the overview the queues in which messages have expired within the last hour. */
@ApplicationScoped
class RecentExpiryFindings implements OverviewPart {
  private static final String UNSAMPLED =
      "GREATEST(0, c.expired_messages - COALESCE(s.total_expired, 0))";

  @Inject private QueueDescription queues;
  @Inject private SampleReader samples;

  private record ExpiringQueue(String resource, long id, long unsampled, boolean parks) {}

  @Override
  public void addTo(OverviewBuilder overview) {
    List<ExpiringQueue> found =
        overview
            .rows(queues)
            // Spares most queues the look-up of their sample.
            .where("c.expired_messages > 0")
            .where(
                "(%s > 0 OR s.expired_at > clock.now - INTERVAL %d SECOND)"
                    .formatted(UNSAMPLED, SampleReader.ATTENTION_WINDOW.toSeconds()))
            .first(
                "r.id, " + UNSAMPLED + ", r.parks_expired",
                row -> new ExpiringQueue(row.text(), row.number(), row.number(), row.flag()));
    Map<Long, Long> sampled =
        samples.recently(
            ChartSeries.EXPIRED,
            queues.source().code(),
            found.stream().map(ExpiringQueue::id).toList());
    for (ExpiringQueue queue : found) {
      long count = queue.unsampled() + sampled.getOrDefault(queue.id(), 0L);
      String detail =
          (count == 1 ? "1 message has" : count + " messages have")
              + " expired in the last hour."
              + (queue.parks() ? "" : " To keep such messages, set onExpiry to PARK.");
      overview.add(new OverviewFinding("EXPIRED", queue.resource(), count, null, null, detail));
    }
  }
}

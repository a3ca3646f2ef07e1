package io.restante.queue.diagnosis;

import io.restante.overview.OverviewFinding;
import io.restante.overview.OverviewPart;
import io.restante.overview.Survey;
import io.restante.queue.administration.QueueDescription;
import io.restante.sample.SampleReader;
import io.restante.sample.Series;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;

/** The queues in which messages have expired within the last hour. */
@ApplicationScoped
class RecentExpiries implements OverviewPart {
  private static final String UNSAMPLED =
      "GREATEST(0, c.expired_messages - COALESCE(s.total_expired, 0))";

  @Inject private QueueDescription queues;
  @Inject private SampleReader samples;

  private record Expiring(String resource, long id, long unsampled, boolean parks) {}

  @Override
  public void addTo(Survey survey) {
    List<Expiring> found =
        survey
            .rows(queues)
            .where(
                "(%s > 0 OR s.expired_at > clock.now - INTERVAL %d SECOND)"
                    .formatted(UNSAMPLED, SampleReader.RECENT.toSeconds()))
            .first(
                "r.id, " + UNSAMPLED + ", r.parks_expired",
                row -> new Expiring(row.text(), row.number(), row.number(), row.flag()));
    Map<Long, Long> sampled =
        samples.recently(
            Series.EXPIRED, queues.source().code(), found.stream().map(Expiring::id).toList());
    for (Expiring queue : found) {
      long count = queue.unsampled() + sampled.getOrDefault(queue.id(), 0L);
      String detail =
          (count == 1 ? "1 message has" : count + " messages have")
              + " expired in the last hour."
              + (queue.parks() ? "" : " To keep such messages, set onExpiry to PARK.");
      survey.add(new OverviewFinding("EXPIRED", queue.resource(), count, null, null, detail));
    }
  }
}

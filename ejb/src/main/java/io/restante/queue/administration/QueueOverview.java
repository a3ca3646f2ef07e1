package io.restante.queue.administration;

import io.restante.overview.AttentionReason;
import io.restante.overview.Condition;
import io.restante.overview.NewDeadLetters;
import io.restante.overview.OverviewPart;
import io.restante.overview.Survey;
import io.restante.overview.Total;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Map;

/** The totals of queues, and those that need attention. */
@ApplicationScoped
class QueueOverview implements OverviewPart {
  private static final String WAITING =
      "(c.stored_messages - c.in_flight_messages - c.dead_letter_messages)";

  static final String FULL_PERCENT =
      """
      GREATEST(100 * c.stored_messages DIV r.max_stored_messages,
        100 * c.stored_bytes DIV r.max_stored_bytes,
        COALESCE(100 * c.dead_letter_messages DIV NULLIF(r.max_dead_letter_messages, 0), 0),
        COALESCE(100 * c.dead_letter_bytes DIV NULLIF(r.max_dead_letter_bytes, 0), 0))""";

  /** The time at which the oldest message became ready, exact to the delay of a round. */
  private static final String READY_SINCE =
      "(SELECT o.last_at FROM sample_round o WHERE o.slot = 1) - INTERVAL s.oldest_seconds SECOND";

  private static final Condition NOT_RECEIVED =
      Condition.of(
              AttentionReason.NOT_RECEIVED,
              "(s.oldest_seconds >= 300 AND NOT r.paused AND c.next_fence - 1 = s.total_leased"
                  + " AND (s.leased_at IS NULL OR s.leased_at <= clock.now - INTERVAL 5 MINUTE) AND "
                  + QueueSamples.HAS_READY
                  + ")")
          .withCount("IF(c.counted_stamp <=> c.stamp, c.ready_messages, " + WAITING + ")")
          .withSince("GREATEST(%1$s, COALESCE(s.leased_at, %1$s))".formatted(READY_SINCE));

  /** If an earlier build has paused a queue, the time is unknown. */
  private static final Condition PAUSED =
      Condition.of(
              AttentionReason.PAUSED,
              "(r.paused AND "
                  + WAITING
                  + " > 0"
                  + " AND (r.paused_at IS NULL OR r.paused_at <= clock.now - INTERVAL 1 HOUR))")
          .withCount(WAITING)
          .withSince("r.paused_at");

  @Inject private NewDeadLetters deadLetters;

  @Override
  public void addTo(Survey survey) {
    deadLetters.check(
        survey,
        survey
            .rows(new QueueList())
            .sum(
                Map.of(
                    Total.STORED_MESSAGES, "c.stored_messages",
                    Total.IN_FLIGHT_MESSAGES, "c.in_flight_messages",
                    Total.DEAD_LETTER_MESSAGES, "c.dead_letter_messages")),
        new NewDeadLetters.Counters(
            QueueSamples.CODE, "c.parked_messages", "c.dead_letter_messages"),
        NOT_RECEIVED,
        Condition.since(AttentionReason.INCONSISTENT, "c.inconsistent_since"),
        Condition.nearlyFull(FULL_PERCENT),
        PAUSED);
  }
}

package io.restante.topic.group.administration;

import io.restante.access.Capability;
import io.restante.overview.AttentionReason;
import io.restante.overview.Condition;
import io.restante.overview.NewDeadLetters;
import io.restante.overview.OverviewPart;
import io.restante.overview.Survey;
import io.restante.overview.Total;
import io.restante.sample.LastSamples;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;

/** The lag of groups, and those that need attention. */
@ApplicationScoped
class GroupOverview implements OverviewPart {
  private static final Condition IDLE =
      Condition.of(AttentionReason.GROUP_IDLE, GroupSql.STUCK + " IS NOT NULL")
          .withCode(GroupSql.STUCK);

  private static final Condition PIN_EXPIRING =
      Condition.of(
              AttentionReason.PIN_EXPIRING,
              "(r.pin_seconds > 0 AND "
                  + GroupSql.NEEDED_SINCE
                  + " <= clock.now - INTERVAL r.pin_seconds DIV 2 SECOND)")
          .withSince(GroupSql.NEEDED_SINCE);

  @Inject private NewDeadLetters deadLetters;

  @Override
  public void addTo(Survey survey) {
    deadLetters.check(
        survey,
        survey
            .rows(
                "topics",
                GroupSql.TABLES + LastSamples.join(GroupSamples.CODE, "g.id"),
                "g.id",
                GroupSql.NAME)
            .granted(List.of(Capability.TOPIC_READ), "r.name")
            .granted(List.of(Capability.GROUP_MANAGE), GroupSql.NAME)
            .sum(Map.of(Total.GROUP_LAG, GroupSql.LAG)),
        new NewDeadLetters.Counters(GroupSamples.CODE, "p.parked_events", "p.dead_letters"),
        Condition.since(AttentionReason.INCONSISTENT, "p.inconsistent_since"),
        IDLE,
        PIN_EXPIRING);
  }
}

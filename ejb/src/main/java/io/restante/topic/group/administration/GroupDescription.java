package io.restante.topic.group.administration;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.service.AccessControl;
import io.restante.error.NotFoundException;
import io.restante.gauge.GaugedKind;
import io.restante.gauge.Measure;
import io.restante.overview.AttentionReason;
import io.restante.overview.Condition;
import io.restante.overview.NewDeadLetters;
import io.restante.overview.OverviewPart;
import io.restante.overview.Survey;
import io.restante.overview.Total;
import io.restante.sample.LastSamples;
import io.restante.sample.SampledKind;
import io.restante.sample.Series;
import io.restante.topic.GroupAddress;
import io.restante.topic.group.store.GroupStore;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;

/**
 * The tables of groups, as their samples, gauges and overview read them. {@link GroupList} has the
 * groups of one topic.
 */
@ApplicationScoped
public class GroupDescription implements SampledKind<GroupAddress>, OverviewPart {
  private static final int SAMPLE_CODE = 5;
  private static final String DEAD = "p.dead_letters";

  /** The samples have the lag as the stored number. */
  private static final String COUNTERS =
      """
      SELECT p.group_id AS id, 0 AS sent, p.next_fence - 1 AS leased, p.finished_events AS finished,
          p.parked_events AS parked, %s AS stored, p.dead_letters AS dead, NULL AS oldest_seconds
        FROM topic_progress p FORCE INDEX (PRIMARY) JOIN topic_counter c ON c.topic_id = p.topic_id
      """
          .formatted(GroupSql.LAG);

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

  @Inject private GroupStore groups;
  @Inject private AccessControl access;
  @Inject private NewDeadLetters deadLetters;

  @Override
  public List<Capability> readers() {
    return List.of(Capability.GROUP_MANAGE);
  }

  @Override
  public Source source() {
    return new Source(
        SAMPLE_CODE,
        "topic_group",
        COUNTERS,
        EnumSet.of(Series.LEASED, Series.FINISHED, Series.PARKED, Series.STORED, Series.DEAD));
  }

  @Override
  public long requireId(Caller caller, GroupAddress address) {
    access.require(caller, Capability.TOPIC_READ, address.topic());
    return groups.find(address).orElseThrow(NotFoundException::new).id();
  }

  @Produces
  GaugedKind gauges() {
    return new GaugedKind.Named(
        "group",
        "groups",
        "topic_progress p FORCE INDEX (PRIMARY) STRAIGHT_JOIN topic_group g ON g.id = p.group_id"
            + " STRAIGHT_JOIN topic r ON r.id = p.topic_id STRAIGHT_JOIN topic_counter c ON c.topic_id = p.topic_id",
        "p.group_id",
        Map.of("topic", "r.name", "name", "g.name"),
        List.of(
            Measure.sum(
                "lag_events",
                "Events that the group has not examined or not finished",
                GroupSql.LAG),
            Measure.sum(
                "unfinished_events",
                "Events that the group has leased and not finished",
                "p.unfinished"),
            Measure.sum("dead_letter_events", "Dead letters", DEAD),
            Measure.sum(
                "stalled",
                "1 if the group gets no events for a reason that needs an operator",
                GroupSql.STUCK + " IS NOT NULL")));
  }

  @Override
  public void addTo(Survey survey) {
    deadLetters.check(
        survey,
        survey
            .rows(
                "topics",
                GroupSql.TABLES + LastSamples.join(SAMPLE_CODE, "g.id"),
                "g.id",
                GroupSql.NAME)
            .granted(List.of(Capability.TOPIC_READ), "r.name")
            .granted(readers(), GroupSql.NAME)
            .sum(Map.of(Total.GROUP_LAG, GroupSql.LAG)),
        new NewDeadLetters.Counters(SAMPLE_CODE, "p.parked_events", DEAD),
        Condition.since(AttentionReason.INCONSISTENT, "p.inconsistent_since"),
        IDLE,
        PIN_EXPIRING);
  }
}

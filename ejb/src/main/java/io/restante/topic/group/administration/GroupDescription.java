package io.restante.topic.group.administration;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.service.AccessControl;
import io.restante.error.NotFoundException;
import io.restante.monitoring.gauge.GaugeDefinition;
import io.restante.monitoring.gauge.GaugedKind;
import io.restante.monitoring.overview.AttentionCondition;
import io.restante.monitoring.overview.AttentionReason;
import io.restante.monitoring.overview.DomainTotal;
import io.restante.monitoring.overview.NewDeadLetters;
import io.restante.monitoring.overview.OverviewBuilder;
import io.restante.monitoring.overview.OverviewPart;
import io.restante.monitoring.sample.ChartSeries;
import io.restante.monitoring.sample.LastSampleStore;
import io.restante.monitoring.sample.SampledKind;
import io.restante.platform.dispatch.DispatchGate;
import io.restante.topic.GroupAddress;
import io.restante.topic.group.store.GroupStore;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;

/**
 * Supplies the SQL by which the samples, the gauges and the overview read consumer groups. {@link
 * GroupList} has the groups of one topic.
 */
@ApplicationScoped
public class GroupDescription implements SampledKind<GroupAddress>, OverviewPart {
  private static final int SAMPLE_CODE = 5;
  private static final String DEAD = "p.dead_letters";
  private static final String BY_NAME =
      "topic r FORCE INDEX (topic_name) JOIN topic_group g ON g.topic_id = r.id";

  /** The samples have the lag as the stored number. */
  private static final String COUNTERS =
      """
      SELECT p.group_id AS id, 0 AS sent, p.next_fence - 1 AS leased, p.finished_events AS finished,
          p.parked_events AS parked, %s AS stored, p.dead_letters AS dead, NULL AS oldest_seconds
        FROM topic_progress p FORCE INDEX (PRIMARY) JOIN topic_counter c ON c.topic_id = p.topic_id
      """
          .formatted(GroupDiagnosisSql.LAG);

  private static final AttentionCondition IDLE =
      AttentionCondition.of(AttentionReason.GROUP_IDLE, GroupDiagnosisSql.STUCK + " IS NOT NULL")
          .withCode(GroupDiagnosisSql.STUCK);

  private static final AttentionCondition PIN_EXPIRING =
      AttentionCondition.of(
              AttentionReason.PIN_EXPIRING,
              "(r.pin_seconds > 0 AND "
                  + GroupDiagnosisSql.NEEDED_SINCE
                  + " <= clock.now - INTERVAL r.pin_seconds DIV 2 SECOND)")
          .withSince(GroupDiagnosisSql.NEEDED_SINCE);

  @Inject private GroupStore groups;
  @Inject private AccessControl access;
  @Inject private NewDeadLetters deadLetters;
  @Inject private DispatchGate gate;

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
        EnumSet.of(
            ChartSeries.LEASED,
            ChartSeries.FINISHED,
            ChartSeries.PARKED,
            ChartSeries.STORED,
            ChartSeries.DEAD));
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
            GaugeDefinition.sum(
                "lag_events",
                "Events that the group has not examined or not finished",
                GroupDiagnosisSql.LAG),
            GaugeDefinition.sum(
                "unfinished_events",
                "Events that the group has leased and not finished",
                "p.unfinished"),
            GaugeDefinition.sum("dead_letter_events", "Dead letters", DEAD),
            GaugeDefinition.sum(
                "stalled",
                "1 if the group gets no events for a reason that needs an operator",
                GroupDiagnosisSql.STUCK + " IS NOT NULL")));
  }

  @Override
  public void addTo(OverviewBuilder overview) {
    deadLetters.check(
        overview,
        visible(overview, GroupDiagnosisSql.TABLES + LastSampleStore.join(SAMPLE_CODE, "g.id"))
            .sum(
                Map.of(
                    DomainTotal.GROUP_LAG,
                    GroupDiagnosisSql.LAG,
                    DomainTotal.GROUP_DEAD_LETTERS,
                    DEAD)),
        new NewDeadLetters.Counters(SAMPLE_CODE, "p.parked_events", DEAD),
        AttentionCondition.since(AttentionReason.INCONSISTENT, "p.inconsistent_since"),
        // In a pause of the installation, no consumer can receive.
        gate.isRunning() ? IDLE : IDLE.and(GroupDiagnosisSql.STUCK + " <> 'NO_CONSUMER'"),
        PIN_EXPIRING);
    visible(overview, BY_NAME)
        .where(UnsupportedWildcards.IN_STORED_FILTER)
        .first("g.id", row -> UnsupportedWildcards.finding(row.text()))
        .forEach(overview::add);
    visible(overview, BY_NAME)
        .where(WrongQuotes.IS_SUSPECT)
        .first(WrongQuotes.SELECTOR, row -> WrongQuotes.finding(row.text(), row.text()))
        .forEach(finding -> finding.ifPresent(overview::add));
  }

  private OverviewBuilder.Rows visible(OverviewBuilder overview, String tables) {
    return overview
        .rows("topics", tables, "g.id", GroupDiagnosisSql.NAME)
        .granted(List.of(Capability.TOPIC_READ), "r.name")
        .granted(readers(), GroupDiagnosisSql.NAME);
  }
}

package io.restante.topic.group.administration;

import io.restante.gauge.GaugedKind;
import io.restante.gauge.Measure;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import java.util.List;
import java.util.Map;

/** The gauges of consumer groups. */
@ApplicationScoped
class GroupGauges {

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
            Measure.sum("dead_letter_events", "Dead letters", "p.dead_letters"),
            Measure.sum(
                "stalled",
                "1 if the group gets no events for a reason that needs an operator",
                GroupSql.STUCK + " IS NOT NULL")));
  }
}

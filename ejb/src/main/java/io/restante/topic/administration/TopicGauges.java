package io.restante.topic.administration;

import io.restante.gauge.GaugedKind;
import io.restante.gauge.Measure;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import java.util.List;
import java.util.Map;

/** The gauges of topics. */
@ApplicationScoped
class TopicGauges {

  @Produces
  GaugedKind gauges() {
    return new GaugedKind.Named(
        "topic",
        "topics",
        "topic_counter c FORCE INDEX (PRIMARY) STRAIGHT_JOIN topic r ON r.id = c.topic_id",
        "c.topic_id",
        Map.of("name", "r.name"),
        List.of(
            Measure.sum("stored_events", "Retained events", "c.total_events - c.removed_events"),
            Measure.sum(
                "stored_bytes", "Bytes of the retained events", "c.total_bytes - c.removed_bytes"),
            Measure.quota(
                "Used share of the fullest quota, if the topic refuses events when it is full",
                "IF(r.when_full = 'REFUSE', " + TopicList.FULL_PERCENT + ", NULL)")));
  }
}

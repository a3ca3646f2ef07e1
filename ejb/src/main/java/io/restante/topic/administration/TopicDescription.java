package io.restante.topic.administration;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.engine.resource.ListedKind;
import io.restante.error.NotFoundException;
import io.restante.monitoring.gauge.GaugeDefinition;
import io.restante.monitoring.gauge.GaugedKind;
import io.restante.monitoring.overview.AttentionCondition;
import io.restante.monitoring.overview.AttentionReason;
import io.restante.monitoring.overview.OverviewBuilder;
import io.restante.monitoring.overview.OverviewPart;
import io.restante.monitoring.sample.ChartSeries;
import io.restante.monitoring.sample.SampledKind;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import io.restante.topic.TopicAddress;
import io.restante.topic.TopicState;
import io.restante.topic.store.Topic;
import io.restante.topic.store.TopicCounters;
import io.restante.topic.store.TopicStore;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.sql.SQLException;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;

/**
 * Supplies the SQL by which the resource list, the samples, the gauges and the overview read
 * topics.
 */
@ApplicationScoped
public class TopicDescription
    implements ListedKind<TopicState>, SampledKind<TopicAddress>, OverviewPart {
  static final List<Capability> READERS = List.of(Capability.TOPIC_MANAGE, Capability.TOPIC_READ);

  private static final int SAMPLE_CODE = 4;
  private static final String STORED = "(c.total_events - c.removed_events)";
  private static final String BYTES = "(c.total_bytes - c.removed_bytes)";

  private static final String FULL_PERCENT =
      "GREATEST(100 * GREATEST(c.total_events - c.removed_events, c.latest_events) DIV r.max_events,"
          + " 100 * GREATEST(c.total_bytes - c.removed_bytes, c.latest_bytes) DIV r.max_bytes)";

  private static final String GROUPS =
      "(SELECT COUNT(*) FROM topic_group g WHERE g.topic_id = r.id)";

  /** An event is finished when it is removed. */
  private static final String COUNTERS =
      """
      SELECT c.topic_id AS id, c.total_events AS sent, 0 AS leased, NULL AS finished, 0 AS parked,
          c.total_events - c.removed_events AS stored, 0 AS dead, NULL AS oldest_seconds
        FROM topic_counter c FORCE INDEX (PRIMARY)
      """;

  @Inject private TopicStore topics;

  @Override
  public String collection() {
    return "topics";
  }

  @Override
  public List<Capability> readers() {
    return READERS;
  }

  @Override
  public String tables() {
    return "topic r FORCE INDEX (topic_name) LEFT JOIN topic_counter c ON c.topic_id = r.id";
  }

  @Override
  public String columns() {
    return SqlStatement.columns("r", Topic.COLUMNS)
        + ", "
        + SqlStatement.columns("c", TopicCounters.COLUMNS)
        + ", "
        + GROUPS;
  }

  @Override
  public String paused() {
    return "r.paused";
  }

  @Override
  public String inconsistentSince() {
    return "c.inconsistent_since";
  }

  @Override
  public Map<String, String> numbers() {
    return Map.of(
        "storedEvents",
        STORED,
        "storedBytes",
        BYTES,
        "fullPercent",
        FULL_PERCENT,
        "groups",
        GROUPS);
  }

  @Override
  public TopicState read(String domain, String name, ResultRow row) throws SQLException {
    Topic topic = new Topic(row);
    return topic.state(new TopicAddress(domain, name), TopicCounters.read(row), row.number(), null);
  }

  @Override
  public Source source() {
    return new Source(
        SAMPLE_CODE,
        "topic",
        COUNTERS,
        EnumSet.of(ChartSeries.SENT, ChartSeries.FINISHED, ChartSeries.STORED));
  }

  @Override
  public long requireId(Caller caller, TopicAddress address) {
    return topics.find(address).orElseThrow(NotFoundException::new).id();
  }

  @Produces
  GaugedKind gauges() {
    return new GaugedKind.Named(
        "topic",
        "topics",
        "topic_counter c FORCE INDEX (PRIMARY) STRAIGHT_JOIN topic r ON r.id = c.topic_id",
        "c.topic_id",
        Map.of("name", "r.name"),
        List.of(
            GaugeDefinition.sum("stored_events", "Retained events", STORED),
            GaugeDefinition.sum("stored_bytes", "Bytes of the retained events", BYTES),
            GaugeDefinition.quota(
                "Used share of the fullest quota, if the topic refuses events when it is full",
                "IF(r.when_full = 'REFUSE', " + FULL_PERCENT + ", NULL)")));
  }

  /** A topic that drops its oldest events is meant to be full, and needs no attention. */
  @Override
  public void addTo(OverviewBuilder overview) {
    overview
        .rows(this)
        .check(
            AttentionCondition.since(AttentionReason.INCONSISTENT, inconsistentSince()),
            AttentionCondition.nearlyFull("IF(r.when_full = 'REFUSE', " + FULL_PERCENT + ", 0)"));
  }
}

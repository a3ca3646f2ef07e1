package io.restante.topic.administration;

import io.restante.access.Capability;
import io.restante.database.Row;
import io.restante.database.Sql;
import io.restante.resource.ListedKind;
import io.restante.topic.TopicAddress;
import io.restante.topic.TopicState;
import io.restante.topic.store.Topic;
import io.restante.topic.store.TopicCounters;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/** The list of topics: tables {@code topic} and {@code topic_counter}. */
public final class TopicList implements ListedKind<TopicState> {
  static final String FULL_PERCENT =
      "GREATEST(100 * GREATEST(c.total_events - c.removed_events, c.latest_events) DIV r.max_events,"
          + " 100 * GREATEST(c.total_bytes - c.removed_bytes, c.latest_bytes) DIV r.max_bytes)";

  private static final String GROUPS =
      "(SELECT COUNT(*) FROM topic_group g WHERE g.topic_id = r.id)";

  @Override
  public String collection() {
    return "topics";
  }

  @Override
  public List<Capability> readers() {
    return List.of(Capability.TOPIC_MANAGE, Capability.TOPIC_READ);
  }

  @Override
  public String tables() {
    return "topic r FORCE INDEX (topic_name) LEFT JOIN topic_counter c ON c.topic_id = r.id";
  }

  @Override
  public String columns() {
    return Sql.columns("r", Topic.COLUMNS)
        + ", "
        + Sql.columns("c", TopicCounters.COLUMNS)
        + ", "
        + GROUPS;
  }

  @Override
  public String paused() {
    return "r.paused";
  }

  @Override
  public String inconsistent() {
    return "c.inconsistent_since IS NOT NULL";
  }

  @Override
  public Map<String, String> numbers() {
    return Map.of(
        "storedEvents",
        "(c.total_events - c.removed_events)",
        "storedBytes",
        "(c.total_bytes - c.removed_bytes)",
        "fullPercent",
        FULL_PERCENT,
        "groups",
        GROUPS);
  }

  @Override
  public TopicState read(String domain, String name, Row row) throws SQLException {
    Topic topic = new Topic(row);
    return topic.state(new TopicAddress(domain, name), TopicCounters.read(row), row.number(), null);
  }
}

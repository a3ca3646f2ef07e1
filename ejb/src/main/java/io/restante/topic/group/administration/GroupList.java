package io.restante.topic.group.administration;

import io.restante.access.Capability;
import io.restante.engine.resource.ListedKind;
import io.restante.platform.database.ResultRow;
import io.restante.topic.TopicAddress;
import io.restante.topic.group.store.StoredGroup;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/** Supplies the SQL that lists the consumer groups of one topic. */
record GroupList(TopicAddress topic, long topicId) implements ListedKind<StoredGroup> {
  @Override
  public String collection() {
    return topic.resource() + "/groups";
  }

  @Override
  public List<Capability> readers() {
    return List.of(Capability.GROUP_MANAGE);
  }

  @Override
  public String tables() {
    return "(SELECT g.*, t.domain_id FROM topic_group g JOIN topic t ON t.id = g.topic_id"
        + " WHERE g.topic_id = "
        + topicId
        + ") r LEFT JOIN topic_progress p ON p.group_id = r.id";
  }

  @Override
  public String columns() {
    return StoredGroup.COLUMNS;
  }

  @Override
  public String paused() {
    return "p.pause IS NOT NULL";
  }

  @Override
  public String inconsistentSince() {
    return "p.inconsistent_since";
  }

  @Override
  public Map<String, String> numbers() {
    return Map.of("unfinished", "p.unfinished", "deadLetters", "p.dead_letters");
  }

  @Override
  public StoredGroup read(String domain, String name, ResultRow row) throws SQLException {
    return StoredGroup.read(row);
  }
}

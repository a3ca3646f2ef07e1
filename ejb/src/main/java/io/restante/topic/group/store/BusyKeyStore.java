package io.restante.topic.group.store;

import io.restante.platform.database.BulkInsert;
import io.restante.platform.database.JsonList;
import io.restante.platform.database.SqlStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.util.Collection;
import java.util.List;

/**
 * Stores which event of each key a consumer group with FIFO order may deliver, in table {@code
 * topic_busy_key}. It is written under the lock of the group.
 */
@ApplicationScoped
public class BusyKeyStore {

  private static final String KEYS =
      """
      JSON_TABLE(?, '$[*]' COLUMNS (
        event_key VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin PATH '$')) k
        STRAIGHT_JOIN topic_busy_key b FORCE INDEX (PRIMARY)
          ON b.group_id = ? AND b.event_key = k.event_key
      """;

  private static final SqlStatement FIND =
      new SqlStatement("SELECT " + SqlStatement.columns("b", BusyKey.COLUMNS) + " FROM " + KEYS);

  private static final SqlStatement DELETE = new SqlStatement("DELETE b FROM " + KEYS);

  private static final SqlStatement DELETE_ALL =
      new SqlStatement("DELETE FROM topic_busy_key WHERE group_id = ?");

  private static final SqlStatement BACKLOG =
      new SqlStatement(
          "SELECT SUM(b.passed_over), MIN(b.head) FROM topic_busy_key b"
              + " WHERE b.group_id = ? AND b.waiting + b.passed_over > 0");

  private static final BulkInsert<BusyKey> STORE =
      BulkInsert.into("topic_busy_key", BusyKey.COLUMNS, BusyKey::bindTo)
          .orUpdate("head", "waiting", "oldest", "passed_over");

  @PersistenceContext private EntityManager entities;

  /**
   * The events of a group that wait for their keys.
   *
   * @param passedOver how many of them have no row
   * @param firstHead the first event that another one waits for, or 0
   */
  public record Waiting(long passedOver, long firstHead) {}

  /** Returns those of the keys that are busy. */
  public List<BusyKey> find(long groupId, Collection<String> keys) {
    return keys.isEmpty() ? List.of() : FIND.list(entities, BusyKey::read, json(keys), groupId);
  }

  public Waiting waiting(long groupId) {
    return BACKLOG.list(entities, row -> new Waiting(row.number(), row.number()), groupId).get(0);
  }

  /** Stores busy keys, and deletes the rows of free ones. */
  public void save(long groupId, Collection<BusyKey> keys) {
    List<String> free = keys.stream().filter(BusyKey::isFree).map(BusyKey::key).toList();
    if (!free.isEmpty()) {
      DELETE.execute(entities, json(free), groupId);
    }
    STORE.run(entities, keys.stream().filter(key -> !key.isFree()).toList());
  }

  public void deleteAll(long groupId) {
    DELETE_ALL.execute(entities, groupId);
  }

  private static String json(Collection<String> keys) {
    return JsonList.of(keys, (key, json) -> json.write(key));
  }
}

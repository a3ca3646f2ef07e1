package io.restante.engine.idempotency;

import io.restante.platform.database.BulkInsert;
import io.restante.platform.database.JsonList;
import io.restante.platform.database.OldestEntryFinder;
import io.restante.platform.database.SqlStatement;
import io.restante.platform.database.TimeIndex;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;

/**
 * Tables {@code queue_receipt} and {@code topic_receipt}. A transaction reads and inserts their
 * rows under the lock of the queue or group.
 */
public abstract class StoredReceiveStore {
  /**
   * How long a receive can be repeated with its requestId. This is longer than any lease that is
   * not renewed. After it, the same requestId leases other messages, even if a renewed lease still
   * has the first ones.
   */
  public static final Duration MAX_AGE = Duration.ofDays(1);

  private static final String FIND =
      """
      SELECT %1$s FROM JSON_TABLE(?, '$[*]' COLUMNS (
        %3$s BIGINT PATH '$[0]',
        principal_id VARCHAR(36) CHARACTER SET ascii COLLATE ascii_nopad_bin PATH '$[1]',
        request_id VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin PATH '$[2]')) k
        STRAIGHT_JOIN %2$s r FORCE INDEX (PRIMARY)
          ON r.%3$s = k.%3$s AND r.principal_id = k.principal_id AND r.request_id = k.request_id
      """;

  private final SqlStatement find;
  private final BulkInsert<StoredReceive> insert;
  private final TimeIndex byAge;

  @PersistenceContext private EntityManager entities;
  @Inject private OldestEntryFinder oldestEntries;

  /** The stored receives of queues. */
  @ApplicationScoped
  public static class OfQueues extends StoredReceiveStore {
    public OfQueues() {
      super("queue_receipt", "queue_id");
    }
  }

  /** The stored receives of groups. */
  @ApplicationScoped
  public static class OfGroups extends StoredReceiveStore {
    public OfGroups() {
      super("topic_receipt", "group_id");
    }
  }

  StoredReceiveStore(String table, String id) {
    List<String> columns =
        List.of(id, "principal_id", "request_id", "fingerprint", "deliveries", "created_at");
    find = new SqlStatement(FIND.formatted(SqlStatement.columns("r", columns), table, id));
    insert = BulkInsert.into(table, columns, StoredReceive::bindTo);
    byAge = TimeIndex.of(table, table + "_created_at", "created_at");
  }

  public List<StoredReceive> find(Collection<StoredReceive.Key> keys) {
    return find.list(entities, StoredReceive::read, JsonList.of(keys, StoredReceive.Key::writeTo));
  }

  public void insert(Collection<StoredReceive> receives) {
    insert.run(entities, receives);
  }

  /** Returns the times at which the receives were stored. */
  public TimeIndex byAge() {
    return byAge;
  }

  /** Deletes up to {@code limit} receives that cannot be repeated any more. Returns how many. */
  public int prune(Instant now, int limit) {
    return oldestEntries.delete(byAge, now.minus(MAX_AGE), limit);
  }
}

package io.restante.inbox.service;

import io.restante.inbox.DeadLetterQuery;
import io.restante.inbox.InboxRecord;
import io.restante.inbox.InboxScope;
import io.restante.inbox.MessageId;
import io.restante.inbox.OpenMessageQuery;
import io.restante.platform.database.BulkInsert;
import io.restante.platform.database.JsonList;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;

/**
 * The statements of operators on the table {@code inbox}: they list open and dead messages without
 * locks, and lock dead ones to retry or delete them, lowest id first.
 */
@ApplicationScoped
class InboxOperatorStore extends InboxTable {
  private static final String DEAD =
      "SELECT "
          + RECORD
          + " FROM inbox FORCE INDEX (inbox_dead) WHERE domain = ? AND scope = ?"
          + " AND dead_at >= ? AND (dead_at > ? OR message_id > ?) AND dead_at < ?"
          + " AND (? IS NULL OR message_type = ?) ORDER BY dead_at, message_id LIMIT ?";

  private static final String IDS =
      "JSON_TABLE(?, '$[*]' COLUMNS (id VARCHAR(200) CHARACTER SET utf8mb4"
          + " COLLATE utf8mb4_nopad_bin PATH '$')) k";

  private static final String OF_IDS =
      " ON i.message_id = k.id WHERE i.domain = ? AND i.scope = ? AND i.dead_at IS NOT NULL";

  private static final String LOCK_DEAD =
      "SELECT i.message_id FROM "
          + IDS
          + " STRAIGHT_JOIN inbox i FORCE INDEX (PRIMARY)"
          + OF_IDS
          + " FOR UPDATE";

  private static final String RETRY =
      "UPDATE "
          + IDS
          + " STRAIGHT_JOIN inbox i FORCE INDEX (PRIMARY)"
          + OF_IDS.replace(
              " WHERE",
              " SET i.dead_at = NULL, i.attempts = 0, i.generation = i.generation + 1,"
                  + " i.updated_at = ? WHERE");

  private static final String OF_GENERATION =
      " WHERE domain = ? AND scope = ? AND message_id = ? AND dead_at IS NOT NULL AND generation = ?";

  private static final String REDRIVE =
      "UPDATE inbox SET dead_at = NULL, attempts = 0, generation = generation + 1, updated_at = ?"
          + OF_GENERATION;

  private static final String DIGEST = "CONCAT(LEFT(SHA2(?, 256), 16), ' ')";

  private static final String NOT_REOPENED_BY =
      " WHERE domain = ? AND scope = ? AND message_id = ? AND dead_at IS NOT NULL AND LOCATE("
          + DIGEST
          + ", IFNULL(redrives, '')) = 0";

  /** Several copies of a message can be redriven together, so the row keeps the last 32 digests. */
  private static final String REOPEN_ONCE =
      "UPDATE inbox SET dead_at = NULL, attempts = 0, generation = generation + 1, updated_at = ?,"
          + " redrives = RIGHT(CONCAT(IFNULL(redrives, ''), "
          + DIGEST
          + "), 544)"
          + NOT_REOPENED_BY;

  private static final String DEAD_BEFORE_REDRIVE =
      "SELECT " + RECORD + " FROM inbox" + NOT_REOPENED_BY;

  private static final String DEAD_OF_GENERATION =
      "SELECT " + RECORD + " FROM inbox" + OF_GENERATION;

  private static final String PURGE =
      "DELETE i FROM " + IDS + " STRAIGHT_JOIN inbox i FORCE INDEX (PRIMARY)" + OF_IDS;

  /**
   * The entries of the index end with the primary key. So the open and dead messages of a scope are
   * together in the index, in the order of their ids.
   */
  private static final String OPEN =
      "SELECT "
          + RECORD
          + " FROM inbox FORCE INDEX (inbox_completed_at) WHERE completed_at IS NULL"
          + " AND domain = ? AND scope = ? AND message_id > ? AND dead_at IS NULL AND reserved_by IS NULL"
          + " AND updated_at < ? ORDER BY message_id LIMIT ?";

  private static final Instant FIRST = Instant.parse("1970-01-01T00:00:00Z");
  private static final Instant LAST = Instant.parse("9999-12-31T23:59:59Z");

  /** Returns dead messages of a query, one more than its limit if there are more. */
  List<InboxRecord> dead(DeadLetterQuery query) {
    DeadLetterQuery.Position after = query.after();
    LocalDateTime from = BulkInsert.utc(after == null ? FIRST : after.deadAt());
    return list(
        DEAD,
        query.scope().domain(),
        query.scope().name(),
        from,
        from,
        after == null ? "" : after.id().value(),
        BulkInsert.utc(query.before() == null ? LAST : query.before()),
        query.type(),
        query.type(),
        query.limit() + 1);
  }

  /** Returns open messages of a query, one more than its limit if there are more. */
  List<InboxRecord> open(OpenMessageQuery query) {
    return list(
        OPEN,
        query.scope().domain(),
        query.scope().name(),
        query.after() == null ? "" : query.after().value(),
        BulkInsert.utc(query.before() == null ? LAST : query.before()),
        query.limit() + 1);
  }

  /** Locks those messages that are dead, and returns them. Waits for other transactions. */
  List<MessageId> lockDead(InboxScope scope, Collection<MessageId> ids) {
    return run(
        connection -> {
          try (PreparedStatement lock = connection.prepareStatement(LOCK_DEAD)) {
            bind(lock, 1, Arrays.asList(json(ids), scope.domain(), scope.name()));
            List<MessageId> locked = new ArrayList<>();
            try (ResultSet row = lock.executeQuery()) {
              while (row.next()) {
                locked.add(new MessageId(row.getString(1)));
              }
            }
            return locked;
          }
        });
  }

  /** Opens locked dead messages again. */
  void reopen(InboxScope scope, Collection<MessageId> ids, Instant now) {
    update(RETRY, json(ids), BulkInsert.utc(now), scope.domain(), scope.name());
  }

  /** Opens a dead message again. Returns false if there is none of this generation. */
  boolean reopen(InboxScope scope, MessageId id, int generation, Instant now) {
    return update(
            REDRIVE, BulkInsert.utc(now), scope.domain(), scope.name(), id.value(), generation)
        == 1;
  }

  /**
   * Opens a dead message again, at most once for each redrive of a dead letter. Reads first,
   * because the update would wait for a handler that has claimed an open message.
   */
  void reopenOnce(InboxScope scope, MessageId id, String redrive, Instant now) {
    if (!list(DEAD_BEFORE_REDRIVE, scope.domain(), scope.name(), id.value(), redrive).isEmpty()) {
      update(
          REOPEN_ONCE,
          BulkInsert.utc(now),
          redrive,
          scope.domain(),
          scope.name(),
          id.value(),
          redrive);
    }
  }

  boolean isDead(InboxScope scope, MessageId id, int generation) {
    return !list(DEAD_OF_GENERATION, scope.domain(), scope.name(), id.value(), generation)
        .isEmpty();
  }

  /** Deletes locked dead messages. */
  void delete(InboxScope scope, Collection<MessageId> ids) {
    update(PURGE, json(ids), scope.domain(), scope.name());
  }

  private static String json(Collection<MessageId> ids) {
    return JsonList.of(ids, (id, json) -> json.write(id.value()));
  }
}

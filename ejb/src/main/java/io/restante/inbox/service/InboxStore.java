package io.restante.inbox.service;

import io.restante.engine.prepared.CommitId;
import io.restante.inbox.InboxMessage;
import io.restante.inbox.InboxRecord;
import io.restante.inbox.InboxScope;
import io.restante.inbox.MessageId;
import io.restante.platform.database.BulkInsert;
import io.restante.platform.database.DatabaseErrors;
import io.restante.platform.database.JsonList;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Table {@code inbox}. The primary key is domain, scope and message id, and there is no other
 * unique key. Further indexes have the time when a message was completed, and in its scope the time
 * when it died. A transaction locks single rows, lowest id first. A claim waits for no lock.
 */
@ApplicationScoped
class InboxStore extends InboxTable {
  /**
   * If the row exists, the update locks it exclusively and changes nothing. Without the update, a
   * duplicate key would take only a shared lock. Several transactions could have this lock at the
   * same time, and then none of them could write the row.
   */
  private static final String CLAIM =
      "SET STATEMENT innodb_lock_wait_timeout = 0 FOR INSERT INTO inbox (domain, scope, message_id,"
          + " message_type, message_version, conversation_id, correlation_id, causation_id,"
          + " received_at, updated_at, attempts) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, 0)"
          + " ON DUPLICATE KEY UPDATE attempts = attempts"
          + " RETURNING attempts, completed_at, dead_at, generation, received_at, reserved_by";

  private static final String STATE =
      "SELECT attempts, completed_at, dead_at, generation, received_at, reserved_by FROM inbox"
          + " WHERE domain = ? AND scope = ? AND message_id = ?";

  private static final String COMPLETE =
      "UPDATE inbox SET completed_at = ?, updated_at = ?, reserved_by = NULL WHERE domain = ? AND scope = ?"
          + " AND message_id = ? AND completed_at IS NULL AND dead_at IS NULL";

  private static final String IS_OPEN =
      "completed_at IS NULL AND dead_at IS NULL AND reserved_by IS NULL";

  /** The assignments take effect from left to right: the last one sees the new attempts. */
  private static final String FAIL =
      "INSERT INTO inbox (domain, scope, message_id, message_type, message_version,"
          + " conversation_id, correlation_id, causation_id, received_at, updated_at, attempts,"
          + " last_error, dead_at) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, 1, ?, ?)"
          + " ON DUPLICATE KEY UPDATE"
          + " updated_at = IF("
          + IS_OPEN
          + ", VALUES(updated_at),"
          + " updated_at),"
          + " last_error = IF("
          + IS_OPEN
          + ", VALUES(last_error),"
          + " last_error),"
          + " attempts = IF("
          + IS_OPEN
          + ", attempts + 1, attempts),"
          + " dead_at = IF("
          + IS_OPEN
          + " AND attempts >= ?,"
          + " VALUES(updated_at), dead_at)"
          + " RETURNING attempts, completed_at, dead_at, generation, received_at, reserved_by";

  private static final String FIND =
      "SELECT " + RECORD + " FROM inbox WHERE domain = ? AND scope = ? AND message_id = ?";

  /** The kinds of records to delete. Each condition has a first and a last time as parameters. */
  enum PurgeCategory {
    COMPLETED("i.completed_at BETWEEN ? AND ?"),
    INCOMPLETE(
        "i.completed_at IS NULL AND i.dead_at IS NULL AND i.attempts > 0 AND i.reserved_by IS NULL"
            + " AND i.updated_at BETWEEN ? AND ?"),
    /** Open without a failure: claimed but not completed, or retried but not delivered again. */
    ABANDONED(
        "i.completed_at IS NULL AND i.dead_at IS NULL AND i.attempts = 0 AND i.reserved_by IS NULL"
            + " AND i.updated_at BETWEEN ? AND ?"),
    DEAD("i.completed_at IS NULL AND i.dead_at BETWEEN ? AND ?");

    private final String condition;

    PurgeCategory(String condition) {
      this.condition = condition;
    }
  }

  /**
   * The state of a message in its row.
   *
   * @param reservedBy null, or the commit whose outcome completes the message
   */
  record State(
      int attempts,
      Instant completedAt,
      Instant deadAt,
      int generation,
      Instant receivedAt,
      CommitId reservedBy) {
    boolean isCompleted() {
      return completedAt != null;
    }

    boolean isDead() {
      return deadAt != null;
    }

    private static State of(ResultSet row) throws SQLException {
      return new State(
          row.getInt("attempts"),
          instant(row, "completed_at"),
          instant(row, "dead_at"),
          row.getInt("generation"),
          instant(row, "received_at"),
          Optional.ofNullable(row.getString("reserved_by")).flatMap(CommitId::parse).orElse(null));
    }
  }

  /**
   * Returns the row, locked by this transaction and inserted if it was missing. If another
   * transaction has locked it, returns the row only if the message is completed or dead. So if such
   * a message is delivered twice at the same time, neither of the two counts as in progress for the
   * other.
   *
   * <p>These two states need no lock, because the caller writes nothing for them:
   *
   * <ul>
   *   <li>A completed row never changes again. {@link #fail} leaves it as it is, and {@link
   *       #complete}, the retry and the purge of dead messages, and the redrive have a condition
   *       that it does not meet. Only {@link #sweep} deletes it, when the message is not expected
   *       again.
   *   <li>A dead message may be retried at the same time. With the lock, the retry would only wait
   *       for the end of this delivery. In both cases the broker keeps the message.
   * </ul>
   */
  Optional<State> claim(Connection connection, InboxScope scope, InboxMessage message, Instant now)
      throws SQLException {
    try (PreparedStatement claim = connection.prepareStatement(CLAIM)) {
      bind(claim, 1, head(scope, message, now));
      return Optional.of(state(claim));
    } catch (SQLException e) {
      if (DatabaseErrors.isLockWaitTimeout(e)) {
        return committed(connection, scope, message.id())
            .filter(state -> state.isCompleted() || state.isDead());
      }
      throw e;
    }
  }

  /** Returns the committed state of the row. Takes no lock. */
  private static Optional<State> committed(Connection connection, InboxScope scope, MessageId id)
      throws SQLException {
    try (PreparedStatement query = connection.prepareStatement(STATE)) {
      bind(query, 1, List.of(scope.domain(), scope.name(), id.value()));
      try (ResultSet row = query.executeQuery()) {
        return row.next() ? Optional.of(State.of(row)) : Optional.empty();
      }
    }
  }

  /** Completes an open message. Returns false if there is none. */
  boolean complete(InboxScope scope, MessageId id, Instant now) {
    return update(
            COMPLETE,
            BulkInsert.utc(now),
            BulkInsert.utc(now),
            scope.domain(),
            scope.name(),
            id.value())
        == 1;
  }

  /**
   * Counts a failure of an open message that is not reserved, and returns its state. Waits for the
   * row's lock.
   *
   * @param error only the classes of the failure. {@link InboxFailureStore} has the whole text
   */
  State fail(InboxScope scope, InboxMessage message, Instant now, String error, int maxAttempts) {
    return run(
        connection -> {
          try (PreparedStatement fail = connection.prepareStatement(FAIL)) {
            List<Object> values = head(scope, message, now);
            values.add(error);
            values.add(maxAttempts <= 1 ? BulkInsert.utc(now) : null);
            values.add(maxAttempts);
            bind(fail, 1, values);
            return state(fail);
          }
        });
  }

  Optional<InboxRecord> find(InboxScope scope, MessageId id) {
    return list(FIND, scope.domain(), scope.name(), id.value()).stream().findFirst();
  }

  /**
   * Deletes up to {@code limit} records, except those that another transaction has locked. Finds
   * the rows first, and then locks and deletes those that still match the condition.
   *
   * @param scope null for all scopes
   */
  int sweep(PurgeCategory sweep, InboxScope scope, Instant first, Instant until, int limit) {
    String condition = sweep.condition + (scope == null ? "" : " AND i.domain = ? AND i.scope = ?");
    String find =
        "SELECT i.domain, i.scope, i.message_id FROM inbox i FORCE INDEX (inbox_completed_at)"
            + " WHERE "
            + condition
            + " LIMIT ?";
    String ofKeys =
        KEYS
            + " STRAIGHT_JOIN inbox i FORCE INDEX (PRIMARY) ON i.domain = k.domain"
            + " AND i.scope = k.scope AND i.message_id = k.id WHERE "
            + condition;
    List<Object> values = new ArrayList<>(List.of(BulkInsert.utc(first), BulkInsert.utc(until)));
    if (scope != null) {
      values.addAll(List.of(scope.domain(), scope.name()));
    }
    values.add(limit);
    String found = keys(find, values);
    if (found.equals("[]")) {
      return 0;
    }
    values.remove(values.size() - 1);
    // The search itself takes no locks. It would lock each row that it reads for a moment, and a
    // claim would take these messages for deliveries in progress.
    values.add(0, found);
    String lock =
        "SELECT i.domain, i.scope, i.message_id FROM " + ofKeys + " FOR UPDATE SKIP LOCKED";
    values.set(0, keys(lock, values));
    String delete = "DELETE i FROM " + ofKeys;
    return update(delete, values.toArray());
  }

  private String keys(String find, List<Object> parameters) {
    return run(
        connection -> {
          try (PreparedStatement query = connection.prepareStatement(find)) {
            bind(query, 1, parameters);
            List<List<String>> keys = new ArrayList<>();
            try (ResultSet row = query.executeQuery()) {
              while (row.next()) {
                keys.add(List.of(row.getString(1), row.getString(2), row.getString(3)));
              }
            }
            return JsonList.of(
                keys,
                (key, json) -> {
                  json.writeStartArray();
                  key.forEach(json::write);
                  json.writeEnd();
                });
          }
        });
  }

  private static List<Object> head(InboxScope scope, InboxMessage message, Instant now) {
    return new ArrayList<>(
        Arrays.asList(
            scope.domain(),
            scope.name(),
            message.id().value(),
            message.type(),
            message.version(),
            message.conversationId(),
            message.correlationId(),
            message.causationId(),
            BulkInsert.utc(now),
            BulkInsert.utc(now)));
  }

  private static State state(PreparedStatement statement) throws SQLException {
    try (ResultSet row = statement.executeQuery()) {
      if (!row.next()) {
        throw new SQLException("The database returned no row of table inbox.");
      }
      return State.of(row);
    }
  }
}

package io.restante.inbox.service;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.inbox.InboxMessage;
import io.restante.inbox.InboxRecord;
import io.restante.inbox.InboxScope;
import io.restante.inbox.MessageId;
import io.restante.platform.database.DatabaseErrors;
import io.restante.platform.database.SqlStatement;
import io.restante.platform.database.TransactionRetry;
import io.restante.platform.database.pool.ConnectionPools;
import jakarta.persistence.PersistenceException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;

/**
 * Runs statements on the table {@code inbox}, and reads its rows.
 *
 * <p>It uses JDBC on the connection of the transaction. If another transaction has locked a row,
 * Hibernate would mark this transaction for rollback. For a claim, this lock is a normal answer.
 */
abstract class InboxTable {
  static final String RECORD =
      "domain, scope, message_id, message_type, message_version, conversation_id, correlation_id,"
          + " causation_id, received_at, updated_at, completed_at, dead_at, attempts, last_error";

  static final String KEYS =
      "JSON_TABLE(?, '$[*]' COLUMNS ("
          + "domain VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin PATH '$[0]',"
          + " scope VARCHAR(128) CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin PATH '$[1]',"
          + " id VARCHAR(200) CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin PATH '$[2]')) k";

  <T> List<T> rows(String sql, SqlStatement.RowMapper<T> mapper, Object... values) {
    return run(connection -> new SqlStatement(sql).list(connection, mapper, values));
  }

  List<InboxRecord> list(String sql, Object... values) {
    return run(
        connection -> {
          try (PreparedStatement query = connection.prepareStatement(sql)) {
            bind(query, 1, Arrays.asList(values));
            List<InboxRecord> found = new ArrayList<>();
            try (ResultSet row = query.executeQuery()) {
              while (row.next()) {
                found.add(inboxRecord(row));
              }
            }
            return found;
          }
        });
  }

  int update(String sql, Object... values) {
    return run(connection -> update(connection, sql, values));
  }

  static int update(Connection connection, String sql, Object... values) throws SQLException {
    try (PreparedStatement update = connection.prepareStatement(sql)) {
      return SqlStatement.bound(update, values).executeUpdate();
    }
  }

  private static InboxRecord inboxRecord(ResultSet row) throws SQLException {
    return new InboxRecord(
        new InboxScope(row.getString("domain"), row.getString("scope")),
        new InboxMessage(
            new MessageId(row.getString("message_id")),
            row.getString("message_type"),
            row.getInt("message_version"),
            row.getString("conversation_id"),
            row.getString("correlation_id"),
            row.getString("causation_id")),
        instant(row, "received_at"),
        instant(row, "updated_at"),
        instant(row, "completed_at"),
        instant(row, "dead_at"),
        row.getInt("attempts"),
        row.getString("last_error"));
  }

  static Instant instant(ResultSet row, String column) throws SQLException {
    LocalDateTime time = row.getObject(column, LocalDateTime.class);
    return time == null ? null : time.toInstant(ZoneOffset.UTC);
  }

  static int bind(PreparedStatement statement, int first, Collection<?> values)
      throws SQLException {
    int index = first;
    for (Object value : values) {
      statement.setObject(index++, value);
    }
    return index;
  }

  /**
   * Runs statements on the connection of the transaction. If another transaction has locked a row
   * for longer than the database waits, this fails with UNAVAILABLE. {@link TransactionRetry} does
   * not repeat that, so the caller waits only once.
   */
  <T> T run(Work<T> work) {
    try (Connection connection = ConnectionPools.connection()) {
      return work.on(connection);
    } catch (SQLException e) {
      if (DatabaseErrors.isLockWaitTimeout(e)) {
        throw locked(e);
      }
      throw new PersistenceException(e);
    }
  }

  static RestanteException locked(SQLException cause) {
    return new RestanteException(
        ErrorCode.UNAVAILABLE,
        "Another transaction has locked the message. Nothing was changed. Try again later.",
        Duration.ofSeconds(1),
        cause);
  }

  interface Work<T> {
    T on(Connection connection) throws SQLException;
  }
}

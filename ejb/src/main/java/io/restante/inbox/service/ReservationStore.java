package io.restante.inbox.service;

import io.restante.engine.prepared.CommitId;
import io.restante.engine.prepared.PreparedCommit;
import io.restante.inbox.InboxScope;
import io.restante.inbox.MessageId;
import io.restante.platform.database.SqlStatement;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Table {@code inbox_reservation}, and the column {@code reserved_by} of {@code inbox}. A reserved
 * message is completed if the transaction of its {@link PreparedCommit} has committed. A write
 * locks the rows of {@code inbox} first.
 */
@ApplicationScoped
class ReservationStore extends InboxTable {
  private static final String OF_MESSAGE = " WHERE domain = ? AND scope = ? AND message_id = ?";
  private static final String OF_COMMIT = " FROM inbox_reservation WHERE millis = ? AND nonce = ?";

  /** A handler that has taken over the message of an aborted commit can hold its row for long. */
  private static final String SHORT_WAIT = "SET STATEMENT innodb_lock_wait_timeout = 1 FOR ";

  private static final String RESERVED = OF_MESSAGE + " AND reserved_by = ?";
  private static final String RESERVE = "UPDATE inbox SET reserved_by = ?" + OF_MESSAGE;
  private static final String INSERT =
      "INSERT INTO inbox_reservation (millis, nonce, part, origin, domain, scope, message_id) VALUES (?, ?, ?, ?, ?, ?, ?)";
  private static final String COMPLETE =
      SHORT_WAIT
          + "UPDATE inbox SET completed_at = ?, updated_at = ?, reserved_by = NULL"
          + RESERVED;

  /** Only the claim has inserted such a row, so a rollback on one datasource would leave none. */
  private static final String DELETE_NEW =
      SHORT_WAIT + "DELETE FROM inbox" + RESERVED + " AND attempts = 0 AND last_error IS NULL";

  private static final String REOPEN =
      SHORT_WAIT + "UPDATE inbox SET reserved_by = NULL" + RESERVED;
  private static final String DELETE = "DELETE" + OF_COMMIT;
  private static final String COMMIT = "SELECT origin, restored" + OF_COMMIT + " AND part = 0";
  private static final String MESSAGES =
      "SELECT domain, scope, message_id" + OF_COMMIT + " ORDER BY part";

  /**
   * Reserves a message that the connection has locked.
   *
   * @param part the number of messages that the commit has reserved before
   */
  void reserve(Connection connection, PreparedCommit commit, int part, MessageKey message)
      throws SQLException {
    CommitId id = commit.id();
    String domain = message.scope().domain();
    String scope = message.scope().name();
    if (update(connection, RESERVE, id.text(), domain, scope, message.id().value()) != 1) {
      throw new SQLException("The claim was lost with its transaction.", "08000");
    }
    String origin = part == 0 ? commit.origin() : null;
    update(
        connection,
        INSERT,
        id.millis(),
        id.nonce(),
        part,
        origin,
        domain,
        scope,
        message.id().value());
  }

  /** Returns a commit that has not ended. Takes no lock. */
  Optional<PreparedCommit> commit(Connection connection, CommitId id) throws SQLException {
    try (PreparedStatement query = connection.prepareStatement(COMMIT);
        ResultSet row = SqlStatement.bound(query, id.millis(), id.nonce()).executeQuery()) {
      return row.next()
          ? Optional.of(PreparedCommit.stored(id, row.getString(1), row.getBoolean(2)))
          : Optional.empty();
    }
  }

  /** Returns the messages that a commit has reserved. Takes no lock. */
  List<MessageKey> messages(Connection connection, CommitId id) throws SQLException {
    try (PreparedStatement query = connection.prepareStatement(MESSAGES);
        ResultSet row = SqlStatement.bound(query, id.millis(), id.nonce()).executeQuery()) {
      List<MessageKey> found = new ArrayList<>();
      while (row.next()) {
        found.add(
            new MessageKey(
                new InboxScope(row.getString(1), row.getString(2)),
                new MessageId(row.getString(3))));
      }
      return found;
    }
  }

  /** Completes the messages of a commit. Returns false if the commit had ended already. */
  boolean finish(Connection connection, CommitId id, List<MessageKey> messages, Instant now)
      throws SQLException {
    for (MessageKey each : messages) {
      update(
          connection,
          COMPLETE,
          now,
          now,
          each.scope().domain(),
          each.scope().name(),
          each.id().value(),
          id.text());
    }
    return update(connection, DELETE, id.millis(), id.nonce()) > 0;
  }

  /** Removes the reservations of a commit. Returns false if the commit had ended already. */
  boolean abort(Connection connection, CommitId id, List<MessageKey> messages) throws SQLException {
    for (MessageKey each : messages) {
      if (update(connection, DELETE_NEW, reserved(each, id)) == 0) {
        reopen(connection, id, each);
      }
    }
    return update(connection, DELETE, id.millis(), id.nonce()) > 0;
  }

  /** Removes one reservation of an aborted commit. The recovery deletes the rest. */
  void reopen(Connection connection, CommitId id, MessageKey message) throws SQLException {
    update(connection, REOPEN, reserved(message, id));
  }

  private static Object[] reserved(MessageKey message, CommitId id) {
    return new Object[] {
      message.scope().domain(), message.scope().name(), message.id().value(), id.text()
    };
  }
}

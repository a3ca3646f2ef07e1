package io.restante.driver;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.mariadb.jdbc.Configuration;
import org.mariadb.jdbc.Statement;
import org.mariadb.jdbc.client.Completion;
import org.mariadb.jdbc.client.util.ClosableLock;
import org.mariadb.jdbc.message.ClientMessage;
import org.mariadb.jdbc.message.client.ExecutePacket;
import org.mariadb.jdbc.message.client.QueryPacket;
import org.mariadb.jdbc.util.constants.ServerStatus;

/**
 * The protocol of a {@link PooledConnection}, through which each statement passes. One thread at a
 * time uses it.
 *
 * <p>In a transaction, a batch of one row does not wait for its reply if its statement ends with
 * {@link #AHEAD}. The next statement reads both replies, and throws the first failure.
 */
final class SparingClient extends BatchClient {
  static final String AHEAD = "/* ahead */";

  /** So few replies always fit into the buffers of the socket. */
  private static final int MAX_UNREAD = 8;

  private static final Completion UNKNOWN = new Completion() {};

  /** Null while the constructor of the superclass logs in. */
  private final Queue<ClientMessage> unread = new ArrayDeque<>();

  private boolean justCommitted;
  private boolean owesAutoCommit;

  SparingClient(Configuration host, ClosableLock lock) throws SQLException {
    super(host, lock);
  }

  void committed() {
    justCommitted = true;
  }

  /** Returns true if the last statement was a commit. */
  boolean hasJustCommitted() {
    return justCommitted;
  }

  /** Sets whether auto-commit must be switched on before the next statement. */
  void oweAutoCommit(boolean owes) {
    owesAutoCommit = owes;
  }

  boolean owesAutoCommit() {
    return owesAutoCommit;
  }

  @Override
  public int sendQuery(ClientMessage message) throws SQLException {
    justCommitted = false;
    if (owesAutoCommit) {
      switchAutoCommitOn();
    }
    return super.sendQuery(message);
  }

  /** After a failure, the next statement tries again, because its user expects auto-commit. */
  private void switchAutoCommitOn() throws SQLException {
    owesAutoCommit = false;
    try {
      execute(new QueryPacket("set autocommit=1"), false);
    } catch (SQLException failure) {
      owesAutoCommit = true;
      throw failure;
    }
  }

  @Override
  public List<Completion> executePipeline(
      ClientMessage[] messages,
      Statement statement,
      int fetchSize,
      long maxRows,
      int concurrency,
      int type,
      boolean closeOnCompletion,
      boolean canRedo)
      throws SQLException {
    if (messages.length == 1 && mayGoAhead(messages[0])) {
      sendQuery(messages[0]);
      unread.add(messages[0]);
      return List.of(UNKNOWN);
    }
    return super.executePipeline(
        messages, statement, fetchSize, maxRows, concurrency, type, closeOnCompletion, canRedo);
  }

  private boolean mayGoAhead(ClientMessage message) {
    return message instanceof ExecutePacket prepared
        && prepared.getCommand().endsWith(AHEAD)
        && unread.size() < MAX_UNREAD
        && !justCommitted
        && (getContext().getServerStatus()
                & (ServerStatus.IN_TRANSACTION | ServerStatus.AUTOCOMMIT))
            == ServerStatus.IN_TRANSACTION;
  }

  @Override
  public Completion readPacket(
      Statement statement,
      ClientMessage message,
      int fetchSize,
      long maxRows,
      int concurrency,
      int type,
      boolean closeOnCompletion)
      throws SQLException {
    SQLException earlier = readReplies();
    try {
      Completion reply =
          super.readPacket(
              statement, message, fetchSize, maxRows, concurrency, type, closeOnCompletion);
      if (earlier == null) {
        return reply;
      }
    } catch (SQLException failure) {
      if (earlier == null) {
        throw failure;
      }
    }
    throw earlier;
  }

  /** Throws the failure of a statement that went ahead. Must be called before a commit. */
  void awaitReplies() throws SQLException {
    SQLException failure = readReplies();
    if (failure != null) {
      throw failure;
    }
  }

  /** Reads all replies to statements that went ahead. Returns the first failure, or null. */
  private SQLException readReplies() {
    SQLException first = null;
    while (unread != null && !unread.isEmpty()) {
      try {
        super.readPacket(
            null,
            unread.remove(),
            0,
            0,
            ResultSet.CONCUR_READ_ONLY,
            ResultSet.TYPE_FORWARD_ONLY,
            false);
      } catch (SQLException failure) {
        first = first == null ? failure : first;
      }
    }
    return first;
  }
}

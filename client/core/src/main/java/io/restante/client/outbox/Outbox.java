package io.restante.client.outbox;

import io.restante.client.concurrent.Deadline;
import io.restante.client.concurrent.Loop;
import io.restante.client.database.Database;
import io.restante.client.database.Sql;
import io.restante.client.lifecycle.Started;
import io.restante.client.monitor.ClientListener;
import io.restante.client.monitor.Listeners;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.PendingEnvelope;
import io.restante.mailbox.Submission;
import io.restante.queue.OutgoingMessage;
import io.restante.topic.OutgoingEvent;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

/**
 * Stores items in the database of the application, and sends them to the server later. Each queue,
 * topic or mailbox gets its items once and in order. This class is thread-safe.
 *
 * <p>A method with a connection joins its transaction, also one of JTA, and never commits. If the
 * connection is in auto-commit mode, or if no outbox sends from its database, it throws {@link
 * IllegalStateException}. The other methods commit by themselves, and throw {@link
 * io.restante.client.database.DatabaseException} if the database fails.
 */
public final class Outbox implements AutoCloseable {
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration MAINTENANCE_INTERVAL = Duration.ofSeconds(10);
  private static final int LARGEST_PAGE = 1000;

  private final Loop maintenance = new Loop("restante-outbox-maintenance");
  private final ClientListener acknowledgements = new Acknowledgements();
  private final Database database;
  private final OutboxTable table;
  private final OutboxIdentity identity;
  private final OnceTable effects;
  private final SharedCommits commits;
  private final Sender sender;
  private final Listeners listeners;
  private final Started started;

  record Parts(Database database, OutboxIdentity identity, OnceTable effects, Sender sender) {}

  Outbox(Parts parts, Listeners listeners, Started started) {
    this.database = parts.database();
    this.table = new OutboxTable(database);
    this.identity = parts.identity();
    this.effects = parts.effects();
    this.commits = new SharedCommits(table);
    this.sender = parts.sender();
    this.listeners = listeners;
    this.started = started;
  }

  /** Stores a message, which is sent if the transaction of the connection commits. */
  public void send(Connection connection, OutgoingMessage message) throws SQLException {
    identity.insert(inTransaction(connection), NewItem.of(message));
  }

  /** Stores an event, which is published if the transaction of the connection commits. */
  public void send(Connection connection, OutgoingEvent event) throws SQLException {
    identity.insert(inTransaction(connection), NewItem.of(event));
  }

  /** Stores an envelope, which is submitted if the transaction of the connection commits. */
  public void send(Connection connection, Submission envelope) throws SQLException {
    identity.insert(inTransaction(connection), NewItem.of(envelope));
  }

  /** Stores a message, and returns after the commit. Concurrent callers share a transaction. */
  public void send(OutgoingMessage message) {
    store(NewItem.of(message));
  }

  /** Stores an event, and returns after the commit. Concurrent callers share a transaction. */
  public void send(OutgoingEvent event) {
    store(NewItem.of(event));
  }

  /** Stores an envelope, and returns after the commit. Concurrent callers share a transaction. */
  public void send(Submission envelope) {
    store(NewItem.of(envelope));
  }

  /**
   * Returns true the first time for this scope and id. Write the effect in the same transaction:
   * after a rollback, the next call returns true again. A concurrent call waits for this
   * transaction.
   *
   * @param scope the name of the effect, 1 to 300 characters
   * @param id the id of the message, 1 to 300 characters
   */
  public boolean once(Connection connection, String scope, String id) throws SQLException {
    return effects.insert(inTransaction(connection), scope, id);
  }

  /** Returns the number of items in this state. */
  public long count(OutboxState state) {
    return table.count(state);
  }

  /**
   * Returns items in this state, by ascending id.
   *
   * @param afterId 0, or the last id of the previous page
   * @param limit 1 to 1,000
   */
  public List<OutboxItem> list(OutboxState state, long afterId, int limit) {
    if (limit < 1 || limit > LARGEST_PAGE) {
      throw new IllegalArgumentException("limit must be 1 to " + LARGEST_PAGE + ".");
    }
    return table.list(state, afterId, limit);
  }

  /**
   * Makes a rejected or sent item pending again. Returns false if there is no such item, or if its
   * code is {@code REPLACED}: the outbox has sent a later item with its replace key.
   */
  public boolean retry(long id) {
    return table.retry(id);
  }

  /** Deletes a rejected or sent item. Returns false if there is no such item. */
  public boolean delete(long id) {
    return table.delete(id);
  }

  /** Stops sending. Pending items stay in the database, for another process or the next start. */
  @Override
  public void close() {
    commits.stop();
    sender.stop();
    maintenance.stop();
    try {
      Deadline deadline = Deadline.in(CLOSE_TIMEOUT);
      commits.awaitEnd(deadline);
      sender.awaitEnd(deadline);
      maintenance.awaitEnd(deadline);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      listeners.remove(acknowledgements);
      database.close();
      started.remove(this);
    }
  }

  void start() {
    started.add(this);
    listeners.add(acknowledgements);
    sender.start();
    maintenance.start(this::maintain);
  }

  private static Sql inTransaction(Connection connection) throws SQLException {
    if (connection.getAutoCommit()) {
      throw new IllegalStateException(
          "The connection has no transaction, so the row of the outbox would commit without your data."
              + " Call setAutoCommit(false), or begin a JTA transaction.");
    }
    return new Sql(connection);
  }

  private void store(NewItem item) {
    commits.store(item);
    sender.rowsChanged();
  }

  private void maintain() throws InterruptedException {
    if (!effects.prune()) {
      long pending = count(OutboxState.PENDING);
      listeners.report(listener -> listener.itemsWaiting(pending));
      Thread.sleep(MAINTENANCE_INTERVAL.toMillis());
    }
  }

  private final class Acknowledgements implements ClientListener {
    @Override
    public void acknowledgementReceived(MailboxAddress mailbox, PendingEnvelope envelope) {
      table.acknowledge(Target.of(mailbox.domain(), mailbox.resource()), envelope);
    }
  }
}

package io.restante.platform.database.pool;

import io.restante.platform.config.ConfigurationException;
import io.restante.platform.database.WriteRefusal;
import jakarta.transaction.Status;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import javax.sql.DataSource;
import javax.transaction.xa.XAResource;

/**
 * Chooses the pool for each connection of Restante (ADR 61).
 *
 * <ul>
 *   <li>In the transaction of an application, Restante uses the connection that this transaction
 *       has of {@code RestanteDS}.
 *   <li>All other work uses {@code RestanteOwnDS}. So applications can neither take the last
 *       connection of REST, nor wait for a second one of their own pool.
 * </ul>
 *
 * <p>The state is static, because Hibernate creates its {@link PoolsProvider} without CDI. {@link
 * PoolsStart} sets it.
 */
public final class ConnectionPools {
  private static volatile Sources sources;
  private static volatile boolean ownPoolWorks;
  private static volatile Runnable onJoin = () -> {};
  private static volatile Optional<WriteRefusal> writeRefusal = Optional.empty();

  record Sources(
      DataSource shared, DataSource own, TransactionSynchronizationRegistry transactions) {}

  private ConnectionPools() {}

  static void start(Sources ofServer) {
    sources = ofServer;
  }

  /**
   * Checks a connection of {@code RestanteDS}, and returns the own pool. The driver opens the
   * connections of that pool like the last one of {@code RestanteDS}, so this must come first.
   */
  public static DataSource open() throws SQLException {
    try (Connection connection = sources.shared().getConnection()) {
      DriverOptions.requireSafe(connection);
    }
    if (System.getProperty(PoolsStart.OWN_POOL) == null) {
      throw new ConfigurationException(
          "RestanteOwnDS",
          "(missing)",
          "a datasource of this server. Run configure.sh apply, and restart the server");
    }
    ownPoolWorks = true;
    return sources.own();
  }

  /**
   * Notes that the thread's transaction is that of an application. Must be called before Restante
   * uses the database in it. Takes no connection.
   */
  public static CallersConnection joinCaller() {
    CallersConnection joined = ofCaller();
    if (joined == null) {
      joined = new CallersConnection();
      sources.transactions().putResource(CallersConnection.class, joined);
      if (isInForeignTransaction()) {
        onJoin.run();
      }
    }
    return joined;
  }

  /** Sets the step that runs in each transaction of an application when it first uses Restante. */
  public static void whenCallerJoins(Runnable step) {
    onJoin = step;
  }

  /**
   * Returns the resource with which the driver commits the caller's connection of {@code
   * RestanteDS} beside XA resources. Returns nothing if its transaction is read-only.
   */
  public static Optional<XAResource> markedCommit() throws SQLException {
    try (Connection handle = sources.shared().getConnection()) {
      Connection physical = CallersConnection.underlying(handle);
      return physical.isWrapperFor(XAResource.class)
          ? Optional.of(physical.unwrap(XAResource.class))
          : Optional.empty();
    }
  }

  /**
   * Notes that the thread's transaction is Restante's own. Must be called before it calls a session
   * bean of applications, which would take it for theirs.
   */
  public static void keepOwn() {
    sources.transactions().putResource(ConnectionPools.class, true);
  }

  /** Refuses all writes of Restante from now on. Without a refusal, allows them again. */
  public static void refuseWrites(Optional<WriteRefusal> refusal) {
    writeRefusal = refusal;
  }

  /** Returns the reason while writes are refused. */
  public static Optional<WriteRefusal> writeRefusal() {
    return writeRefusal;
  }

  /** Returns a connection for the thread's transaction. The caller must close it. */
  public static Connection connection() throws SQLException {
    Connection handle = ofPool();
    return writeRefusal.map(refusal -> ReadOnlyConnection.of(handle, refusal)).orElse(handle);
  }

  private static Connection ofPool() throws SQLException {
    CallersConnection ofCaller = ofCaller();
    DataSource own = ownPoolWorks ? sources.own() : sources.shared();
    if (ofCaller != null) {
      return ofCaller.share(enlisted(isInForeignTransaction() ? sources.shared() : own));
    }
    return enlisted(own);
  }

  /**
   * An administrator's flush can hit a connection that a transaction has just taken. The pool then
   * skips its enlistment, so that each statement would commit by itself. This closes such a
   * connection, and its first statement fails as after any lost connection (ADR 40).
   */
  private static Connection enlisted(DataSource pool) throws SQLException {
    Connection handle = pool.getConnection();
    try {
      if (sources.transactions().getTransactionStatus() == Status.STATUS_ACTIVE
          && handle.getAutoCommit()) {
        CallersConnection.underlying(handle).close();
      }
      return handle;
    } catch (SQLException failure) {
      handle.close();
      throw failure;
    }
  }

  /** Returns true if a caller of a session bean has a transaction, and is not Restante itself. */
  static boolean isInForeignTransaction() {
    return hasTransaction() && sources.transactions().getResource(ConnectionPools.class) == null;
  }

  private static boolean hasTransaction() {
    return sources.transactions().getTransactionKey() != null;
  }

  private static CallersConnection ofCaller() {
    return hasTransaction()
        ? (CallersConnection) sources.transactions().getResource(CallersConnection.class)
        : null;
  }
}

package io.restante.transaction.lastresource.table;

import io.restante.platform.database.pool.ConnectionPools;
import jakarta.resource.spi.ManagedConnection;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/**
 * Provides the connections to a database that acts as logging last resource, and so has a {@link
 * DecisionTable}. A connection is either that of the thread's transaction, or one outside it.
 */
interface DecisionDatasource {
  /** Returns the JNDI name. */
  String name();

  /** Returns a handle of the connection that the thread's transaction has. */
  Connection ofTransaction() throws SQLException;

  /** Opens a connection for which no application can make Restante wait. */
  OpenedConnection open() throws SQLException;

  /** Takes the idle connections out of the pool. The caller must destroy them. */
  List<ManagedConnection> removeIdleConnections();

  /** Returns false once the server has removed the datasource. */
  boolean isUp();

  /** A connection, and what ends it. */
  record OpenedConnection(Connection connection, AutoCloseable owner) {}

  /** {@code RestanteDS}. Its table is in Restante's schema, and its driver limits each wait. */
  record OfRestante() implements DecisionDatasource {
    static final String NAME = "java:jboss/datasources/RestanteDS";

    @Override
    public String name() {
      return NAME;
    }

    @Override
    public Connection ofTransaction() throws SQLException {
      return ConnectionPools.connection();
    }

    @Override
    public OpenedConnection open() throws SQLException {
      Connection connection = ConnectionPools.connection();
      return new OpenedConnection(connection, connection);
    }

    /** Returns none, because this pool validates each connection. */
    @Override
    public List<ManagedConnection> removeIdleConnections() {
      return List.of();
    }

    @Override
    public boolean isUp() {
      return true;
    }
  }
}

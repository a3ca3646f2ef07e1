package io.restante.platform.database.pool;

import java.sql.Connection;
import java.sql.SQLException;
import org.hibernate.engine.jdbc.connections.spi.ConnectionProvider;
import org.hibernate.service.UnknownUnwrapTypeException;

/**
 * Gives Hibernate the connections of {@link ConnectionPools}. {@code persistence.xml} names this
 * class.
 */
public final class PoolsProvider implements ConnectionProvider {
  private static final long serialVersionUID = 1L;

  @Override
  public Connection getConnection() throws SQLException {
    return ConnectionPools.connection();
  }

  @Override
  public void closeConnection(Connection connection) throws SQLException {
    connection.close();
  }

  @Override
  public boolean supportsAggressiveRelease() {
    return true;
  }

  @Override
  public boolean isUnwrappableAs(Class<?> type) {
    return false;
  }

  @Override
  public <T> T unwrap(Class<T> type) {
    throw new UnknownUnwrapTypeException(type);
  }
}

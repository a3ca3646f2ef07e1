package io.restante.client.database;

import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;

/** The source of the connections of a {@link Database}. */
sealed interface Connections {
  <T> T use(Database.Work<T> work) throws SQLException;

  default void close() {}

  /** Borrows a connection for each use. */
  record Pooled(DataSource pool) implements Connections {
    @Override
    public <T> T use(Database.Work<T> work) throws SQLException {
      try (Connection connection = pool.getConnection()) {
        return work.run(new Sql(connection));
      }
    }
  }

  /** Keeps one connection for one thread, because closing it costs a checkpoint. */
  final class ToFile implements Connections {
    private static final System.Logger LOG = System.getLogger(Connections.class.getName());

    private final Path file;
    private Connection connection;

    ToFile(Path file) {
      this.file = file;
    }

    @Override
    public <T> T use(Database.Work<T> work) throws SQLException {
      if (connection == null) {
        connection = SqliteFile.open(file);
      }
      try {
        return work.run(new Sql(connection));
      } catch (SQLException | RuntimeException | Error failure) {
        // If the disk is full, SQLite ends the transaction, and the driver does not notice.
        close();
        throw failure;
      }
    }

    @Override
    public void close() {
      try {
        if (connection != null) {
          connection.close();
        }
      } catch (SQLException failure) {
        LOG.log(Level.WARNING, file + " cannot be closed.", failure);
      } finally {
        connection = null;
      }
    }
  }
}

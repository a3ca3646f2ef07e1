package io.restante.client.session.store;

import io.restante.client.database.Migrations;
import io.restante.client.database.Sql;
import io.restante.client.database.SqliteFile;
import io.restante.error.ErrorCode;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

/** Opens the database of a store, and migrates it in one transaction. */
public final class StoreFile {
  private static final Migrations SCHEMA =
      new Migrations(StoreFile.class, List.of("V1__create_store.sql", "V2__record_envelopes.sql"));

  private StoreFile() {}

  /** Opens a file, and locks it until the connection is closed or its process ends. */
  public static Connection connect(Path file) {
    try {
      return prepare(SqliteFile.open(file, Duration.ZERO));
    } catch (SQLException e) {
      throw new StoreException(
          ErrorCode.UNAVAILABLE,
          file
              + " cannot be opened. Check that its folder exists and that no other client uses it.",
          e);
    }
  }

  public static Connection inMemory() {
    try {
      return prepare(DriverManager.getConnection("jdbc:sqlite::memory:"));
    } catch (SQLException e) {
      throw new StoreException(
          ErrorCode.UNAVAILABLE, "SQLite cannot be started. Check the cause.", e);
    }
  }

  private static Connection prepare(Connection connection) throws SQLException {
    try {
      Sql sql = new Sql(connection);
      sql.execute("PRAGMA locking_mode = EXCLUSIVE");
      sql.execute("PRAGMA foreign_keys = ON");
      sql.execute("PRAGMA secure_delete = ON");
      sql.execute("BEGIN EXCLUSIVE");
      SCHEMA.migrateAndCheck(sql);
      sql.execute("COMMIT");
      return connection;
    } catch (SQLException | RuntimeException failure) {
      connection.close();
      throw failure;
    }
  }
}

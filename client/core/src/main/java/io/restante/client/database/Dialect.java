package io.restante.client.database;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;

/** The supported databases, and the SQL in which they differ. */
public enum Dialect {
  MARIADB,
  POSTGRESQL,
  SQLITE;

  public static Dialect of(Connection connection) throws SQLException {
    DatabaseMetaData facts = connection.getMetaData();
    // MySQL's driver names its own product.
    String product =
        facts.getDatabaseProductVersion().contains("MariaDB")
            ? "MariaDB"
            : facts.getDatabaseProductName();
    return switch (product) {
      case "MariaDB" -> MARIADB;
      case "PostgreSQL" -> POSTGRESQL;
      case "SQLite" -> SQLITE;
      default ->
          throw new IllegalArgumentException(
              product + " is not supported. Use MariaDB, PostgreSQL or SQLite.");
    };
  }

  /** Returns an expression for the time of the database, in milliseconds since 1970. */
  public String now() {
    return switch (this) {
      case MARIADB -> "(TIMESTAMPDIFF(MICROSECOND, '1970-01-01', UTC_TIMESTAMP(3)) DIV 1000)";
      case POSTGRESQL -> "CAST(EXTRACT(EPOCH FROM statement_timestamp()) * 1000 AS BIGINT)";
      case SQLITE -> "CAST((julianday('now') - 2440587.5) * 86400000 AS INTEGER)";
    };
  }

  /** Returns an expression for the name of the connection's database. SQLite has none. */
  public String databaseName() {
    return switch (this) {
      case MARIADB -> "DATABASE()";
      case POSTGRESQL -> "CAST(current_database() AS TEXT)";
      case SQLITE -> "''";
    };
  }

  /** Returns the expression for the server or the file that has the database. It is never null. */
  public String location() {
    return switch (this) {
      case MARIADB -> "CONCAT(@@hostname, ':', @@port)";
      case POSTGRESQL -> "concat(inet_server_addr(), ':', inet_server_port())";
      case SQLITE -> "(SELECT file FROM pragma_database_list WHERE name = 'main')";
    };
  }

  /**
   * Returns an insert that changes nothing if the key exists, and leaves the transaction usable.
   */
  public String insertIfAbsent(String tableAndValues) {
    return this == MARIADB
        ? "INSERT IGNORE INTO " + tableAndValues
        : "INSERT INTO " + tableAndValues + " ON CONFLICT DO NOTHING";
  }

  /** Returns a query whose result is 1 if the table in its parameter exists, and otherwise 0. */
  String tableCount() {
    return switch (this) {
      case MARIADB ->
          """
          SELECT COUNT(*) FROM information_schema.tables
          WHERE table_schema = DATABASE() AND table_name = ?""";
      case POSTGRESQL -> "SELECT COUNT(to_regclass(?))";
      case SQLITE -> "SELECT COUNT(*) FROM sqlite_master WHERE type = 'table' AND name = ?";
    };
  }
}

package io.restante.transaction.lastresource.table;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Adapts the SQL of the decision table to each database product. */
enum SqlDialect {
  MARIADB("MariaDB"),
  MYSQL("MySQL"),
  POSTGRESQL("PostgreSQL"),
  H2("H2"),
  ORACLE("Oracle"),
  SQLSERVER("Microsoft SQL Server"),
  DB2("DB2"),
  /** Gets only SQL that each database understands. */
  GENERIC("");

  private final String product;

  SqlDialect(String product) {
    this.product = product;
  }

  static SqlDialect of(Connection connection) throws SQLException {
    String name = connection.getMetaData().getDatabaseProductName();
    return Stream.of(values())
        .filter(each -> name.startsWith(each.product))
        .findFirst()
        .orElseThrow();
  }

  /** Returns the resource that {@code restantectl decision-table} prints. */
  Optional<String> script() {
    return this == GENERIC
        ? Optional.empty()
        : Optional.of("/db/decision/" + name().toLowerCase(Locale.ROOT) + ".sql");
  }

  /**
   * Returns a name of the table that stays valid after {@code setCatalog} and {@code setSchema}.
   * Only on SQL Server can a connection change both. Catalog and schema may be null.
   */
  String tableName(String quote, String catalog, String schema) {
    return Stream.of(schema == null || this == SQLSERVER ? catalog : null, schema)
        .filter(part -> part != null && !part.isEmpty())
        .map(part -> quote + part.replace(quote, quote + quote) + quote + ".")
        .collect(Collectors.joining("", "", DecisionTable.NAME));
  }

  /** Returns true if {@code SET TRANSACTION} affects one transaction, and not the session. */
  boolean hasLocalIsolation() {
    return this == POSTGRESQL || this == MARIADB || this == MYSQL || this == ORACLE;
  }

  /** Returns a query for the settings that the server needs to flush each commit, and lacks. */
  Optional<String> missingFlushSettings() {
    return Optional.ofNullable(
        switch (this) {
          case POSTGRESQL -> "SELECT 'fsync=on' WHERE current_setting('fsync') = 'off'";
          case MARIADB, MYSQL ->
              """
              SELECT 'innodb_flush_log_at_trx_commit=1' FROM DUAL
              WHERE @@innodb_flush_log_at_trx_commit IN (0, 2)
              UNION ALL SELECT 'sync_binlog=1' FROM DUAL WHERE @@log_bin AND @@sync_binlog <> 1
              """;
          case H2 ->
              """
              SELECT DISTINCT 'WRITE_DELAY=0' FROM INFORMATION_SCHEMA.SETTINGS
              WHERE SETTING_NAME = 'WRITE_DELAY' AND SETTING_VALUE <> '0'
              """;
          default -> null;
        });
  }
}

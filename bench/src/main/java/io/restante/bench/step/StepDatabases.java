package io.restante.bench.step;

import io.restante.server.EmbeddedMariaDb;
import io.restante.server.postgres.SystemPostgres;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The application's own databases: a schema on the MariaDB of Restante, and a PostgreSQL. */
final class StepDatabases implements AutoCloseable {
  /**
   * The persistence units. The first one has {@code RestanteDS}, and the others their own
   * datasource.
   */
  static final List<String> UNITS =
      List.of("restante", "mariadb", "mariadbXa", "postgres", "postgresXa");

  /**
   * The decisions of an hour with 1,000 commits a second. The node deletes them as they get old.
   */
  private static final int DECISIONS = 3_600_000;

  private static final String DATASOURCE =
      """
      <%1$sdatasource jndi-name="java:/step/%2$s" pool-name="%2$s">
        %3$s
        <transaction-isolation>TRANSACTION_READ_COMMITTED</transaction-isolation>
        <%1$spool><min-pool-size>4</min-pool-size><max-pool-size>64</max-pool-size></%1$spool>
        <security><user-name>%4$s</user-name><password>%5$s</password></security>
        <statement>
          <prepared-statement-cache-size>128</prepared-statement-cache-size>
          <share-prepared-statements>true</share-prepared-statements>
        </statement>
      </%1$sdatasource>
      """;

  private final EmbeddedMariaDb mariadb;
  private final Set<String> used;
  private final SystemPostgres postgres;

  /**
   * @param used the units that the cases have
   */
  StepDatabases(EmbeddedMariaDb mariadb, Set<String> used) {
    this.mariadb = mariadb;
    this.used = used;
    postgres =
        uses("postgres")
            ? new SystemPostgres(
                "-c shared_buffers=1GB -c max_wal_size=4GB -c max_connections=300 -c max_prepared_transactions=100")
            : null;
    try {
      addDecisions();
    } catch (SQLException | IOException e) {
      close();
      throw new IllegalStateException(e);
    }
  }

  boolean hasPostgres() {
    return postgres != null;
  }

  /** On the server of Artemis, {@code RestanteDS} is the name of an XA datasource. */
  String persistence() {
    return UNITS.stream()
        .map(
            unit ->
                """
            <persistence-unit name="%s">
              <jta-data-source>%s</jta-data-source>
              <properties><property name="hibernate.hbm2ddl.auto" value="%s"/></properties>
            </persistence-unit>
            """
                    .formatted(
                        unit,
                        isOwn(unit) ? "java:/step/" + unit : "java:jboss/datasources/RestanteDS",
                        unit.equals("restante") ? "update" : "none"))
        .collect(
            Collectors.joining(
                "",
                "<persistence xmlns=\"https://jakarta.ee/xml/ns/persistence\" version=\"3.0\">",
                "</persistence>"));
  }

  /**
   * @param needsXa true for Artemis
   */
  String datasources(boolean needsXa) {
    return UNITS.stream()
        .filter(this::isOwn)
        .map(unit -> datasource(unit, needsXa || unit.endsWith("Xa")))
        .collect(
            Collectors.joining(
                "",
                "<datasources xmlns=\"http://www.jboss.org/ironjacamar/schema\">",
                "</datasources>"));
  }

  @Override
  public void close() {
    if (postgres != null) {
      postgres.close();
    }
  }

  private boolean uses(String database) {
    return used.contains(database) || used.contains(database + "Xa");
  }

  private boolean isOwn(String unit) {
    return used.contains(unit) && !unit.equals("restante");
  }

  private String datasource(String unit, boolean isXa) {
    boolean isPostgres = unit.startsWith("postgres");
    String url =
        isPostgres
            ? postgres.jdbcUrl()
            : "jdbc:mariadb://127.0.0.1:%d/shop?useServerPrepStmts=true".formatted(mariadb.port());
    String source =
        isXa
            ? "<xa-datasource-property name=\"Url\">%s</xa-datasource-property><xa-datasource-class>%s</xa-datasource-class>"
                .formatted(
                    url,
                    isPostgres
                        ? "org.postgresql.xa.PGXADataSource"
                        : "org.mariadb.jdbc.MariaDbDataSource")
            : "<connection-url>%s</connection-url>".formatted(url);
    return DATASOURCE.formatted(
        isXa ? "xa-" : "",
        unit,
        source + "<driver>%s</driver>".formatted(isPostgres ? "postgresql.jar" : "mariadb"),
        isPostgres ? "shop" : mariadb.user(),
        mariadb.password());
  }

  private void addDecisions() throws SQLException, IOException {
    String fill;
    try (Connection connection = mariadb.connect();
        Statement sql = connection.createStatement()) {
      try (ResultSet installation = sql.executeQuery("SELECT id FROM installation")) {
        installation.next();
        fill =
            "INSERT INTO restante_decision SELECT CONCAT('0', %d + seq, LEFT(MD5(CONCAT(seq)), 16)), '%s', 'committed', 0 FROM "
                .formatted(System.currentTimeMillis() - DECISIONS, installation.getString(1));
      }
      if (uses("mariadb")) {
        sql.execute("CREATE DATABASE shop");
        sql.execute("USE shop");
        create(sql, "mariadb", "BIGINT AUTO_INCREMENT");
        sql.execute(fill + "seq_1_to_" + DECISIONS);
      }
    }
    if (postgres != null) {
      try (Connection connection = DriverManager.getConnection(postgres.jdbcUrl());
          Statement sql = connection.createStatement()) {
        create(sql, "postgresql", "BIGSERIAL");
        sql.execute(fill + "generate_series(1, " + DECISIONS + ") seq");
        sql.execute("VACUUM ANALYZE restante_decision");
        sql.execute("CHECKPOINT");
      }
    }
  }

  private static void create(Statement sql, String dialect, String id)
      throws SQLException, IOException {
    sql.execute("CREATE TABLE bench_step (id " + id + " PRIMARY KEY, message VARCHAR(255))");
    try (InputStream table =
        StepDatabases.class.getResourceAsStream("/db/decision/" + dialect + ".sql")) {
      sql.execute(new String(table.readAllBytes(), StandardCharsets.UTF_8));
    }
  }
}

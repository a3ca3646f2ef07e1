package io.restante.test.decision;

import static io.restante.test.jms.Application.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.decision.portable.Seller;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.OnOwnServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.RestClient;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.flywaydb.core.Flyway;
import org.flywaydb.database.mysql.MySQLDatabaseType;
import org.flywaydb.database.postgresql.PostgreSQLDatabaseType;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.EmptyAsset;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One archive with its own datasource, native SQL and Flyway runs on Artemis and on Restante. */
@OnOwnServer
@Tag("system")
class SameArchiveIT {
  private static final int ARTEMIS = 0;
  private static final int RESTANTE = 1;

  private static final WebArchive ARCHIVE =
      ShrinkWrap.create(WebArchive.class, "sales.war")
          .addPackage(Seller.class.getPackage())
          .addAsLibraries(
              Stream.of(Flyway.class, MySQLDatabaseType.class, PostgreSQLDatabaseType.class)
                  .map(Host::jarOf)
                  .toArray(File[]::new))
          .setManifest(
              new StringAsset(
                  "Dependencies: org.jboss.vfs, com.fasterxml.jackson.core.jackson-databind,\n  com.fasterxml.jackson.core.jackson-core, com.fasterxml.jackson.core.jackson-annotations\n"))
          .addAsResource(
              new StringAsset("CREATE TABLE sale (item VARCHAR(50) PRIMARY KEY)"),
              "db/migration/V1__sales.sql")
          .addAsResource(
              new StringAsset(
                  """
          <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
            <persistence-unit name="sales">
              <jta-data-source>java:jboss/datasources/SalesDS</jta-data-source>
            </persistence-unit>
          </persistence>
          """),
              "META-INF/persistence.xml")
          .addAsWebInfResource(EmptyAsset.INSTANCE, "beans.xml");

  @TempDir private static Path directory;
  private static OwnServer own;
  private static Map<String, ShopDatabase> databases;

  @BeforeAll
  static void start() throws IOException {
    own =
        OwnServer.builder()
            .nodes(2)
            .change(RESTANTE, node -> node.alsoConfiguredBy("93-default-jms"))
            .environment("RESTANTE_JMS_CREATE_DECISION_TABLE", "true")
            .start();
    databases =
        Map.of(
            "postgresql", ShopDatabase.postgres(true), "mariadb", ShopDatabase.mariadb(directory));
  }

  @AfterAll
  static void stop() throws IOException {
    own.close();
    for (ShopDatabase database : databases.values()) {
      database.close();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "postgresql, false",
    "postgresql, true",
    "mariadb, false",
    "mariadb, true",
    "h2, false",
    "h2, true"
  })
  void archiveRunsUnchanged(String product, boolean isXa) {
    for (int node : List.of(ARTEMIS, RESTANTE)) {
      try (Host host = Host.of(own, node)) {
        host.datasource("SalesDS", emptyDatabase(product), isXa, 20).deploy(ARCHIVE);
        RestClient sales = host.application("sales");
        List<String> prepares = xaPrepares();

        assertThat(sales.post("/", null).expect(200).text().lines())
            .containsExactlyInAnyOrder("attempt 1", "attempt 2", "sold in 2");

        patiently()
            .untilAsserted(
                () ->
                    assertThat(sales.get("/").text().lines())
                        .containsExactly("attempt 1", "attempt 2", "ordered after 0", "sold in 2"));
        assertThat(!xaPrepares().equals(prepares))
            .isEqualTo(node == ARTEMIS && isXa && product.equals("mariadb"));
        if (node == RESTANTE) {
          patiently()
              .until(() -> host.bean("sales").path("lastCommit").asText().equals("OWN_DATASOURCE"));
          assertThat(host.admin().get("/domains/main/overview").text())
              .doesNotContain("TWO_PHASES");
        }
      }
    }
  }

  private static Host.Login emptyDatabase(String product) {
    if (product.equals("h2")) {
      return new Host.Login("jdbc:h2:" + directory.resolve(TestDomain.unique("sales")), "sa", "sa");
    }
    databases
        .get(product)
        .execute("DROP TABLE IF EXISTS entry, sale, flyway_schema_history, restante_decision");
    return databases.get(product).login();
  }

  private static List<String> xaPrepares() {
    return databases
        .get("mariadb")
        .column(
            "SELECT variable_value FROM information_schema.global_status WHERE variable_name = 'COM_XA_PREPARE'");
  }
}

package io.restante.test.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.driver.PrimaryDriver;
import io.restante.server.EmbeddedMariaDb;
import io.restante.test.harness.OnOwnServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Together;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The driver of the datasource, without WildFly. */
@OnOwnServer
class PrimaryDriverIT {

  private static OwnServer own;
  private static EmbeddedMariaDb readOnly;

  @BeforeAll
  static void start() throws SQLException {
    own = OwnServer.builder().build();
    own.database().start();
    readOnly = own.startSecondDatabase("--read-only");
    own.administerDatabase("INSERT INTO shop.booking VALUES (1, 'first')");
  }

  @AfterEach
  void makeTheSecondServerReadOnly() throws SQLException {
    onTheSecondServer("STOP SLAVE", "SET GLOBAL read_only = ON");
  }

  @AfterAll
  static void stop() {
    own.close();
  }

  /** One connection waits for an answer, and one for room to write. The third is closed unheard. */
  @Test
  void silentConnectionsFailAndTheirSessionsEnd() throws IOException, SQLException {
    try (Relay relay = relayToThePrimary();
        Connection reading = connect("//" + relay.address());
        Connection writing = connect("//" + relay.address())) {
      try (Connection idle = connect("//" + relay.address())) {
        value(idle, "SELECT GET_LOCK('idle', 0)");
        value(writing, "SELECT GET_LOCK('writing', 0)");
        reading.setAutoCommit(false);
        value(reading, "SELECT id FROM shop.booking FOR UPDATE");
        relay.silence();
      }
      relay.stopReading();

      List<Callable<String>> statements =
          List.of(
              () -> stateOfFailure(reading, "SELECT 1"),
              () -> stateOfFailure(writing, "SELECT '" + "x".repeat(15_000_000) + "'"));

      assertThat(Together.call(statements)).containsOnly("08000");
      try (Connection other = own.openDatabase()) {
        assertThat(
                value(
                    other,
                    "SELECT GET_LOCK('idle', 40) + GET_LOCK('writing', 40) FROM shop.booking FOR UPDATE"))
            .isEqualTo("2");
      }
    }
  }

  /** The three statements run at the same time, because each must outlast the watchdog's 8 s. */
  @Test
  void longStatementEndsWellInARoutineOfAnotherDefinerOrAfterAChangeOfThePassword()
      throws SQLException {
    own.administerDatabase("CREATE USER owner@localhost");
    own.administerDatabase("GRANT ALL ON shop.* TO owner@localhost");
    own.administerDatabase(
        "CREATE DEFINER = owner@localhost PROCEDURE shop.slow() SELECT SLEEP(12)");
    own.administerDatabase("CREATE USER plain@127.0.0.1, seeing@127.0.0.1, changed@127.0.0.1");
    own.administerDatabase("GRANT EXECUTE ON shop.* TO plain@127.0.0.1, seeing@127.0.0.1");
    own.administerDatabase("GRANT PROCESS ON *.* TO seeing@127.0.0.1");
    try (Connection plain = connectAs("plain");
        Connection seeing = connectAs("seeing");
        Connection changed = connectAs("changed")) {
      own.administerDatabase("ALTER USER changed@127.0.0.1 IDENTIFIED BY 'new'");
      List<Callable<String>> statements =
          List.of(
              () -> stateOfFailure(plain, "CALL shop.slow()"),
              () -> stateOfFailure(seeing, "CALL shop.slow()"),
              () -> stateOfFailure(changed, "SELECT SLEEP(12)"));

      assertThat(Together.call(statements)).containsOnly("answered 1");
    }
  }

  @Test
  void urlOfTheMetadataHasNoPassword() throws SQLException {
    try (Connection connection = connect("//" + address(own.database()))) {
      assertThat(connection.getMetaData().getURL())
          .contains("/restante")
          .doesNotContain(own.database().password());
    }
  }

  /** A new session would lack the locks of the old one, such as that of the migrations. */
  @Test
  void connectionOfAFailoverUrlDoesNotReplaceItsSession() throws IOException, SQLException {
    try (Relay relay = relayToThePrimary();
        Connection connection = connect("sequential://" + relay.address())) {
      relay.cut();

      assertThat(stateOfFailure(connection, "SELECT 1")).isEqualTo("08000");
      assertThat(connection.isClosed()).isTrue();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "sequential:", "loadbalance:"})
  void hostsThatAreDownOrReadOnlyArePassedOver(String mode) throws SQLException {
    String hosts = "127.0.0.1:1," + address(readOnly) + "," + address(own.database());

    try (Connection connection = connect(mode + "//" + hosts)) {
      assertThat(value(connection, "SELECT @@port")).isEqualTo("" + own.database().port());
    }
  }

  @Test
  void readOnlyHostServesOnlyIfItIsTheOnlyOne() throws SQLException {
    try (Connection connection = connect("//" + address(readOnly))) {
      assertThat(value(connection, "SELECT @@port")).isEqualTo("" + readOnly.port());
    }
    assertThatThrownBy(() -> connect("//127.0.0.1:1," + address(readOnly)))
        .hasMessageStartingWith("No host of the URL takes writes. 127.0.0.1:1: ")
        .hasMessageEndingWith(address(readOnly) + ": it is read-only.");
  }

  /** A replica that is not read-only must not become a second primary. */
  @Test
  void replicasOfAReplicationUrlAreNotUsed() {
    assertThatThrownBy(() -> connect("replication://127.0.0.1:1," + address(own.database())))
        .hasMessageContaining("Connection refused");
  }

  /** MariaDB's default lets a replica take writes. */
  @Test
  void replicaThatIsNotReadOnlyIsUsedOnlyAfterItsPromotion() throws SQLException {
    String withoutPrimary = "sequential://127.0.0.1:1," + address(readOnly);
    onTheSecondServer(
        "SET GLOBAL read_only = OFF",
        "CHANGE MASTER TO MASTER_HOST = '127.0.0.1', MASTER_PORT = " + own.database().port(),
        "START SLAVE SQL_THREAD");

    assertThat(portOf(new PrimaryDriver(), "//%s,%s".formatted(address(readOnly), primary())))
        .isEqualTo(own.database().port());
    assertThatThrownBy(() -> connect(withoutPrimary)).hasMessageContaining("STOP SLAVE");

    onTheSecondServer("STOP SLAVE");
    assertThat(portOf(new PrimaryDriver(), withoutPrimary)).isEqualTo(readOnly.port());
  }

  @Test
  void formerPrimaryThatReturnsTakesNoWritesBack() throws IOException, SQLException {
    PrimaryDriver running = new PrimaryDriver();
    try (Relay former = relayToThePrimary()) {
      String hosts = "sequential://%s,%s".formatted(former.address(), address(readOnly));
      assertThat(portOf(running, hosts)).isEqualTo(own.database().port());
      former.setRefusing(true);
      onTheSecondServer("SET GLOBAL read_only = OFF");
      assertThat(portOf(running, hosts)).isEqualTo(readOnly.port());

      former.setRefusing(false);

      assertThat(portOf(running, hosts)).isEqualTo(readOnly.port());
      assertThatThrownBy(() -> connect(hosts))
          .hasMessageContainingAll(former.address(), address(readOnly), "read_only=ON");
    }
  }

  @Test
  void twoAddressesOfOneServerAreOnePrimary() throws IOException, SQLException {
    try (Relay proxy = relayToThePrimary()) {
      assertThat(portOf(new PrimaryDriver(), "//%s,%s".formatted(proxy.address(), primary())))
          .isEqualTo(own.database().port());
    }
  }

  private static void onTheSecondServer(String... statements) throws SQLException {
    for (String sql : statements) {
      own.administerDatabase(readOnly, sql);
    }
  }

  private static int portOf(PrimaryDriver driver, String hosts) throws SQLException {
    try (Connection connection = connect(driver, hosts)) {
      return Integer.parseInt(value(connection, "SELECT @@port"));
    }
  }

  private static String primary() {
    return address(own.database());
  }

  private static Relay relayToThePrimary() throws IOException {
    Relay relay = new Relay();
    relay.redirect(own.database().port());
    return relay;
  }

  private static String address(EmbeddedMariaDb server) {
    return "127.0.0.1:" + server.port();
  }

  private static Connection connect(String hosts) throws SQLException {
    return connect(new PrimaryDriver(), hosts);
  }

  private static Connection connect(PrimaryDriver driver, String hosts) throws SQLException {
    Properties properties = new Properties();
    properties.setProperty("user", own.database().user());
    properties.setProperty("password", own.database().password());
    return driver.connect("jdbc:mariadb:" + hosts + "/restante", properties);
  }

  private static Connection connectAs(String user) throws SQLException {
    return new PrimaryDriver()
        .connect("jdbc:mariadb://" + address(own.database()) + "/?user=" + user, null);
  }

  private static String stateOfFailure(Connection connection, String query) {
    try {
      return "answered " + value(connection, query).length();
    } catch (SQLException e) {
      return e.getSQLState();
    }
  }

  private static String value(Connection connection, String query) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(query)) {
      row.next();
      return row.getString(1);
    }
  }
}

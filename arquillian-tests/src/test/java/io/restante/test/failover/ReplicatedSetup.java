package io.restante.test.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.server.EmbeddedMariaDb;
import io.restante.test.harness.OwnServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A primary, its replica and two nodes, with relays between them. The nodes have the two kinds of
 * URLs of docs/operations/database.md: one has an address that moves, and the other lists both
 * hosts.
 */
final class ReplicatedSetup implements AutoCloseable {

  private static final Path GUIDE = Path.of("../docs/operations/database.md");
  private static final Pattern SQL_BLOCK = Pattern.compile("(?s)```sql\\n(.*?)```");
  private static final List<String> REPLICATION =
      List.of("--log-bin=binlog", "--log-slave-updates");

  private final Relay movingAddress = new Relay();
  private final Relay firstHost = new Relay();
  private final Relay secondHost = new Relay();
  private final OwnServer own;
  private EmbeddedMariaDb primary;
  private EmbeddedMariaDb replica;

  ReplicatedSetup() throws IOException {
    OwnServer.Builder builder =
        OwnServer.builder()
            .nodes(2)
            .environment("RESTANTE_PUSH_ALLOWED_HOSTS", "127.0.0.1")
            .databaseUrl(0, "jdbc:mariadb://%s/restante".formatted(movingAddress.address()))
            .databaseUrl(
                1,
                "jdbc:mariadb:sequential://%s,%s/restante"
                    .formatted(firstHost.address(), secondHost.address()));
    REPLICATION.forEach(builder::databaseOption);
    own = builder.build();
  }

  void start() throws SQLException, IOException {
    primary = own.database().start();
    replica = own.startSecondDatabase("--server-id=2", "--read-only");
    own.administerDatabase(primary, "RESET MASTER");
    own.administerDatabase(replica, "RESET MASTER");
    run(replica, stepsOfTheGuide().get(3), "");
    movingAddress.redirect(primary.port());
    firstHost.redirect(primary.port());
    secondHost.redirect(replica.port());
    own.node(0).start().awaitReady();
    own.node(1).start().awaitReady();
  }

  OwnServer own() {
    return own;
  }

  Connection openPrimary() throws SQLException {
    return own.openAsAdministrator(primary);
  }

  List<Relay> relays() {
    return List.of(movingAddress, firstHost, secondHost);
  }

  /** Returns the relay of each node that leads to the primary. */
  List<Relay> relaysToThePrimary() {
    return List.of(movingAddress, primary == own.database() ? firstHost : secondHost);
  }

  void onThePrimary(String sql) throws SQLException {
    own.administerDatabase(primary, sql);
  }

  /**
   * Exchanges the roles of the two servers, with the statements of the guide.
   *
   * @param endsOldSessions if false, leaves out the step that ends the sessions on the old primary
   */
  void switchOver(boolean endsOldSessions) throws SQLException, IOException {
    List<String> steps = stepsOfTheGuide();
    String position = run(primary, steps.get(0), "");
    assertThat(run(replica, steps.get(1), position)).as("result of the wait").isEqualTo("0");
    EmbeddedMariaDb old = primary;
    primary = replica;
    replica = old;
    movingAddress.redirect(primary.port());
    if (endsOldSessions) {
      run(replica, steps.get(2), "");
    }
    run(replica, steps.get(3), "");
  }

  /** Returns the first value that one of the statements has selected. */
  private String run(EmbeddedMariaDb server, String statements, String position)
      throws SQLException {
    String text =
        statements
            .replace("<position>", position)
            .replace(
                "'db-b.example'", "'127.0.0.1', MASTER_SSL = 0, MASTER_PORT = " + primary.port())
            .replace("'replication'", "'administrator'")
            .replace("…", own.databasePassword());
    List<String> values = new ArrayList<>();
    try (Connection connection = own.openAsAdministrator(server);
        Statement statement = connection.createStatement()) {
      for (String sql : text.lines().toList()) {
        if (statement.execute(sql)) {
          try (ResultSet row = statement.getResultSet()) {
            row.next();
            values.add(row.getString(1));
          }
        }
      }
    }
    return values.isEmpty() ? "" : values.get(0);
  }

  private static List<String> stepsOfTheGuide() throws IOException {
    String guide = Files.readString(GUIDE);
    return SQL_BLOCK
        .matcher(guide.substring(guide.indexOf("## Switchover")))
        .results()
        .map(block -> block.group(1).strip())
        .toList();
  }

  @Override
  public void close() throws IOException {
    own.close();
    for (Relay relay : relays()) {
      relay.close();
    }
  }
}

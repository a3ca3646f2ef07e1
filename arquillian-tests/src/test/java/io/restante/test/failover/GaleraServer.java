package io.restante.test.failover;

import io.restante.server.Ports;
import io.restante.test.harness.Program;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.mariadb.jdbc.MariaDbDataSource;

/**
 * Debian's MariaDB with the Galera settings of the page, and the default {@code
 * max_allowed_packet}. It listens only on loopback. The script {@code wsrep_sst_copy.sh} takes the
 * place of {@code mariabackup}.
 */
final class GaleraServer implements AutoCloseable {

  private static final String OWN_PART = "# This server";

  private final String name;
  private final Page page;
  private final Path directory;
  private final Path data;
  private final String password;
  private final int portInCluster = Ports.free();
  private int port = portInCluster;
  private Program program;

  /**
   * @param password that of the user {@code administrator}
   */
  GaleraServer(String name, Page page, Path parent, String password) throws IOException {
    this.name = name;
    this.page = page;
    this.password = password;
    directory = parent.resolve(name);
    data = Files.createDirectories(directory.resolve("data"));
    page.replace(name + ".example", "127.0.0.1");
    page.replace(name + ".example:3306", "127.0.0.1:" + port);
    page.replace(name + ".example:4567", "127.0.0.1:" + Ports.free());
    page.replace(name + ".example:4568", "127.0.0.1:" + Ports.free());
    Path script = directory.resolve("wsrep_sst_copy");
    try (InputStream source = GaleraServer.class.getResourceAsStream("wsrep_sst_copy.sh")) {
      Files.copy(source, script);
    }
    Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
  }

  String name() {
    return name;
  }

  int port() {
    return port;
  }

  /** Creates the system tables and the administrator, and starts as a single server. */
  void startWithoutGalera(int portOfTheNodes) throws IOException {
    port = portOfTheNodes;
    Program.shell(
        "mariadb-install-db --no-defaults --skip-name-resolve --skip-test-db --debug-no-sync"
            + " --innodb-log-file-size=16M --datadir='%s'".formatted(data)
            + (Program.AS_ROOT ? " --user=root" : ""));
    Path statements =
        Files.writeString(
            directory.resolve("init.sql"),
            "GRANT ALL ON *.* TO administrator@127.0.0.1 IDENTIFIED BY '%s' WITH GRANT OPTION;\n"
                .formatted(password));
    start("--wsrep-on=OFF", "--wsrep-provider=none", "--init-file=" + statements);
    program.awaitThat(() -> !statusIfRunning("Uptime").isEmpty());
  }

  /** Restarts the single server as the first one of a cluster. */
  void startCluster() throws IOException {
    program.stop();
    port = portInCluster;
    start("--wsrep-new-cluster");
    awaitSynced();
  }

  /** Starts, and gets its data from the cluster. */
  void join(String... options) throws IOException {
    start(options);
    awaitSynced();
  }

  /** Stops in an orderly way, so that the other servers keep their quorum. */
  void leave() {
    program.stop();
  }

  void awaitSynced() {
    program.awaitThat(() -> statusIfRunning("wsrep_local_state_comment").equals("Synced"));
  }

  /** Cuts the server off from the other servers, or ends this. Its clients still reach it. */
  void isolate(boolean isolated) throws SQLException {
    execute("SET GLOBAL wsrep_provider_options = 'gmcast.isolate=%d'".formatted(isolated ? 1 : 0));
  }

  /** Stops the process with SIGSTOP, or lets it continue. */
  void freeze(boolean frozen) {
    program.signal(frozen ? "STOP" : "CONT");
  }

  /** Opens a connection with all privileges, past the proxy. The caller must close it. */
  Connection connect() throws SQLException {
    return dataSource("").getConnection();
  }

  /** Its sessions see all commits of the other servers, as those of the nodes do. */
  DataSource dataSource(String database) throws SQLException {
    MariaDbDataSource source =
        new MariaDbDataSource(
            "jdbc:mariadb://127.0.0.1:%d/%s?sessionVariables=wsrep_sync_wait=7"
                .formatted(port, database));
    source.setUser("administrator");
    source.setPassword(password);
    return source;
  }

  void execute(String sql) throws SQLException {
    try (Connection connection = connect();
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  /** Returns the last column of the first row. */
  String value(String query) throws SQLException {
    try (Connection connection = connect();
        Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(query)) {
      return row.next() ? row.getString(row.getMetaData().getColumnCount()) : "";
    }
  }

  long counter(String variable) throws SQLException {
    return Long.parseLong(status(variable));
  }

  /** Kills the process with SIGKILL. */
  @Override
  public void close() {
    if (program != null) {
      program.close();
    }
  }

  private String status(String variable) throws SQLException {
    return value("SHOW GLOBAL STATUS LIKE '%s'".formatted(variable));
  }

  private String statusIfRunning(String variable) {
    try {
      return status(variable);
    } catch (SQLException notYet) {
      return "";
    }
  }

  private void start(String... options) throws IOException {
    String ofThePage = page.original("The servers", 0);
    int own = ofThePage.indexOf(OWN_PART);
    Path settings =
        Files.writeString(
            directory.resolve("galera.cnf"),
            page.local(ofThePage.substring(0, own) + ofThePage.substring(own).replace("g1", name)));
    List<String> command =
        new ArrayList<>(
            List.of(
                "/usr/sbin/mariadbd",
                "--defaults-file=" + settings,
                "--datadir=" + data,
                "--tmpdir=" + directory,
                "--port=" + port,
                "--socket=" + directory.resolve("socket"),
                "--skip-name-resolve",
                "--debug-no-sync",
                "--innodb-log-file-size=16M",
                "--max-connections=300",
                "--wsrep-sst-method=copy"));
    command.addAll(List.of(options));
    if (Program.AS_ROOT) {
      command.add("--user=root");
    }
    program =
        Program.of(command)
            .firstOnPath(directory)
            .output(Files.createTempFile(directory, "mariadb", ".log"))
            .start();
  }
}

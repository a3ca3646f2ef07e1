package io.restante.test.decision;

import static io.restante.test.jms.Application.patiently;

import io.restante.server.Ports;
import io.restante.test.harness.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Debian's PgBouncer on loopback. Each transaction gets any of its server sessions. */
final class PgBouncer implements AutoCloseable {
  private final int sessions;
  private final int port = Ports.free();
  private final Program process;

  PgBouncer(Path directory, ShopDatabase postgres, String database, int sessions)
      throws IOException {
    this.sessions = sessions;
    Path settings =
        Files.writeString(
            directory.resolve("pgbouncer.ini"),
            """
            [databases]
            shop = host=127.0.0.1 port=%s dbname=%s user=shop
            [pgbouncer]
            listen_addr = 127.0.0.1
            listen_port = %d
            unix_socket_dir =
            auth_type = any
            pool_mode = transaction
            default_pool_size = %d
            ignore_startup_parameters = extra_float_digits
            %s
            """
                .formatted(
                    postgres.column("SHOW port").get(0),
                    database,
                    port,
                    sessions,
                    Program.AS_ROOT ? "user = postgres" : ""));
    process =
        Program.of("/usr/sbin/pgbouncer", settings.toString())
            .output(directory.resolve("pgbouncer.log"))
            .start();
    patiently().ignoreExceptions().until(() -> !inEachSession("SELECT 1").isEmpty());
  }

  String url() {
    return "jdbc:postgresql://127.0.0.1:" + port + "/shop?prepareThreshold=0";
  }

  /** Returns the value of a query from each server session. Open transactions hold them all. */
  List<String> inEachSession(String sql) throws SQLException {
    List<Connection> clients = new ArrayList<>();
    List<String> values = new ArrayList<>();
    try {
      while (clients.size() < sessions) {
        Connection client = DriverManager.getConnection(url(), "shop", "unused");
        clients.add(client);
        client.setAutoCommit(false);
        ResultSet row = client.createStatement().executeQuery(sql);
        row.next();
        values.add(row.getString(1));
      }
      return values;
    } finally {
      for (Connection client : clients) {
        client.close();
      }
    }
  }

  @Override
  public void close() {
    process.close();
  }
}

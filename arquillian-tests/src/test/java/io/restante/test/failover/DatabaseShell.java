package io.restante.test.failover;

import io.restante.server.EmbeddedMariaDb;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Program;
import java.nio.file.Path;

/** A shell in which MariaDB's programs reach one server, as they do for root on its machine. */
record DatabaseShell(OwnServer own, EmbeddedMariaDb server, Path directory) {
  void run(String commands) {
    String login =
        "--no-defaults -h 127.0.0.1 -P %d -u administrator --password='%s'"
            .formatted(server.port(), own.databasePassword());
    Program.shell(
        """
        cd '%s'
        mariadb() { command mariadb %s "$@"; }
        mariadb-dump() { command mariadb-dump %<s "$@"; }
        mariadb-binlog() { command mariadb-binlog %<s "$@"; }
        %s
        """
            .formatted(directory, login, commands));
  }
}

package io.restante.bench;

import io.restante.server.Directories;
import io.restante.server.EmbeddedMariaDb;
import io.restante.server.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/** Starts one MariaDB, or a Galera cluster if {@code bench.galera} has a number of servers. */
final class DatabaseLauncher {
  private static final String PROVIDER = "/usr/lib/galera/libgalera_smm.so";

  /** Copies the files to a server that joins. Its address is its data directory. */
  private static final String STATE_TRANSFER =
      """
      #!/bin/sh
      set -eu
      while [ $# -gt 0 ]; do
        case $1 in --role) role=$2 ;; --datadir) data=$2 ;; --address) joiner=$2 ;; esac
        shift
      done
      cd "$data"
      position() { timeout 120 sh -c 'until grep -s : tables_flushed; do sleep 0.1; done'; }
      rm -f tables_flushed
      if [ "$role" = joiner ]; then
        echo "ready $data"
        position
      else
        echo "flush tables"
        state=$(position)
        cp -R ibdata1 ib_logfile0 undo* aria_log* ./*/ "$joiner"
        echo "$state" > "$joiner/tables_flushed"
        echo "continue"
        echo "done $state"
      fi
      """;

  private DatabaseLauncher() {}

  /** Returns the running servers. The nodes use only the first one. */
  static List<EmbeddedMariaDb> start(Path directory) {
    int members = BenchForm.number("bench.galera", 0);
    if (members == 0) {
      return List.of(server(directory.resolve("mariadb")).fresh().start());
    }
    try {
      return cluster(directory.resolve("galera").toAbsolutePath(), members);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static List<EmbeddedMariaDb> cluster(Path directory, int members) throws IOException {
    Directories.delete(directory);
    Path script = Files.createDirectories(directory).resolve("wsrep_sst_copy");
    Files.writeString(script, STATE_TRANSFER);
    Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
    List<EmbeddedMariaDb> servers = new ArrayList<>();
    StringJoiner running = new StringJoiner(",");
    for (int i = 1; i <= members; i++) {
      String address = "127.0.0.1:" + Ports.free();
      Path own = Files.createDirectory(directory.resolve("g" + i));
      if (i > 1) {
        // The users come with the copied files.
        Files.copy(directory.resolve("g1/password"), own.resolve("password"));
      }
      servers.add(
          server(own)
              .environment(Map.of("PATH", directory + ":" + System.getenv("PATH")))
              .option("--wsrep-on=ON")
              .option("--wsrep-provider=" + PROVIDER)
              .option("--wsrep-cluster-address=gcomm://" + running)
              .option("--wsrep-node-address=" + address)
              .option(
                  "--wsrep-provider-options=gmcast.listen_addr=tcp://%s;ist.recv_addr=127.0.0.1:%d"
                          .formatted(address, Ports.free())
                      + ";evs.suspect_timeout=PT10S;evs.inactive_timeout=PT30S")
              .option("--wsrep-sst-method=copy")
              .option("--wsrep-sync-wait=7")
              .option("--binlog-format=ROW")
              .option("--innodb-autoinc-lock-mode=2")
              .start());
      running.add(address);
    }
    return List.copyOf(servers);
  }

  private static EmbeddedMariaDb.Builder server(Path directory) {
    return EmbeddedMariaDb.in(directory)
        .bufferPool("4G")
        .redoLog("96M")
        // MariaDB's default, with which the published figures are measured.
        .option("--loose-innodb-log-file-buffering=OFF")
        // Each of four nodes has two pools of 64 connections.
        .option("--max-connections=600")
        // The case old-table changes the size of the buffer pool.
        .statement("GRANT SUPER ON *.* TO restante@127.0.0.1")
        // The form wide counts the commits.
        .option("--innodb-monitor-enable=trx_rw_commits")
        .statement("GRANT PROCESS ON *.* TO restante@127.0.0.1")
        .statement("GRANT ALL ON shop.* TO restante@127.0.0.1");
  }
}

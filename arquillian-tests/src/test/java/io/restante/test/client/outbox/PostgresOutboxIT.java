package io.restante.test.client.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.server.Ports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** An outbox in the PostgreSQL of Debian. */
@Tag("system")
class PostgresOutboxIT extends ConcurrentWritersContract {
  /** PostgreSQL does not run as root. */
  private static final boolean ROOT = System.getProperty("user.name").equals("root");

  @TempDir private static Path directory;
  private static int port;

  @BeforeAll
  static void startDatabase() throws Exception {
    if (ROOT) {
      Files.setOwner(
          directory,
          directory
              .getFileSystem()
              .getUserPrincipalLookupService()
              .lookupPrincipalByName("postgres"));
    }
    control("init", "-o", "--username=shop --auth=trust --encoding=UTF8 --no-locale --no-sync");
    port = Ports.free();
    control("start", "-o", "-F -h 127.0.0.1 -k '' -p " + port);
  }

  @AfterAll
  static void stopDatabase() throws Exception {
    control("stop", "--mode=immediate");
  }

  @Override
  ApplicationDatabase emptyDatabase() throws SQLException {
    ApplicationDatabase empty =
        new ApplicationDatabase("jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=shop");
    empty.execute("DROP SCHEMA public CASCADE; CREATE SCHEMA public");
    return empty;
  }

  @Override
  String product() {
    return "postgresql";
  }

  @Override
  void dumpTo(Path file) throws Exception {
    print(
        file,
        "pg_dump",
        "--inserts",
        "--no-owner",
        "postgresql://shop@127.0.0.1:" + port + "/postgres");
  }

  /** Leaves out the lines with a backslash, which are commands of psql. */
  @Override
  void restoreFrom(Path file) throws Exception {
    database.execute(Files.readString(file).replaceAll("(?m)^\\\\.*", ""));
  }

  private static void control(String... arguments) throws Exception {
    List<String> command = new ArrayList<>();
    if (ROOT) {
      command.addAll(List.of("setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups"));
    }
    try (Stream<Path> versions = Files.list(Path.of("/usr/lib/postgresql"))) {
      command.add(versions.max(Path::compareTo).orElseThrow().resolve("bin/pg_ctl").toString());
    }
    command.add("--pgdata=data");
    command.addAll(List.of(arguments));
    Path log = directory.resolve(arguments[0] + ".log");
    int exitCode =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start()
            .waitFor();
    assertThat(exitCode).as("%s", Files.readString(log)).isZero();
  }
}

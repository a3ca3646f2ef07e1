package io.restante.server;

import static io.restante.server.EmbeddedMariaDbIT.execute;
import static io.restante.server.EmbeddedMariaDbIT.query;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the launcher's database on installed programs. It needs Debian's MariaDB. */
@Tag("system")
class InstalledMariaDbIT {

  @TempDir Path directory;

  private final MariaDbChoice debian = MariaDbChoice.of(Distribution.current(), "system");
  private final MariaDbChoice embedded = MariaDbChoice.of(Distribution.current(), "");

  @Test
  void debiansServerIgnoresOptionFilesSurvivesAKillAndRestoresADump() throws Exception {
    Files.writeString(directory.resolve(".my.cnf"), "[client-server]\nno-such-option\n");
    Path dump = directory.resolve("my dump.sql");
    try (EmbeddedMariaDb database =
        with(debian).environment(Map.of("HOME", directory.toString())).start()) {
      assertThat(query(database, "SELECT @@version_comment")).containsIgnoringCase("Debian");
      execute(database, "CREATE TABLE letter AS SELECT 7 AS id");
      database.kill();
      database.start().dumpTo(dump);
      execute(database, "DROP TABLE letter");
      database.restoreFrom(dump);

      assertThat(query(database, "SELECT id FROM letter")).isEqualTo("7");
    }
  }

  /** Homebrew also links to a directory with the layout of MariaDB's own archives. */
  @Test
  void installationBehindALinkMayHaveSpacesInItsPath() throws Exception {
    // The first use strips the programs, which must not happen during the copy.
    SystemTables.of(Distribution.current(), embedded.programs());
    Path home = directory.resolve("My Cellar/mariadb@11.4");
    Directories.copy(embedded.programs().home(), home);
    Path link = Files.createSymbolicLink(directory.resolve("link"), home.resolve("bin/mariadbd"));

    try (EmbeddedMariaDb database =
        with(MariaDbChoice.of(Distribution.current(), link.toString())).start()) {
      assertThat(query(database, "SELECT @@basedir")).contains("My Cellar");
    }
  }

  @Test
  void dataMoveToANewerSeriesOnlyOnRequestAndNeverBack() throws Exception {
    boolean debianIsOlder = debian.programs().series().isBefore(embedded.programs().series());
    MariaDbChoice older = debianIsOlder ? debian : embedded;
    MariaDbChoice newer = debianIsOlder ? embedded : debian;
    try (EmbeddedMariaDb database = with(older).start()) {
      execute(database, "CREATE TABLE letter AS SELECT 7 AS id");
    }

    Throwable refusal = catchThrowable(() -> with(newer).build());
    assertThat(refusal).hasMessageContaining("MariaDB " + older.programs().series() + " made");
    assertLetterIsReadBy(older);

    Files.delete(Path.of(refusal.getMessage().replaceFirst("(?s).* and then delete ", "")));
    assertLetterIsReadBy(newer);
    assertThatThrownBy(() -> with(older).build())
        .hasMessageContaining("The data are unchanged")
        .hasMessageNotContaining("delete");
  }

  @Test
  void installedServerReplacesAnEmbeddedOneThatDoesNotRun() throws Exception {
    for (String file : List.of("bin/restante", "mariadb/bin/mariadbd", "mariadb/system-tables/a")) {
      SecretFile.write(directory.resolve(file), "");
    }

    assertThat(MariaDbChoice.of(new Distribution(directory), "")).isEqualTo(debian);
  }

  @Test
  void wrapperStopsBeforeTheBuildWithoutAMariaDb() {
    Path log = directory.resolve("mvnw.log");
    ServerProcess wrapper =
        ServerProcess.start(
            "mvnw",
            log,
            List.of("sh", Path.of("../../mvnw").toAbsolutePath().toString(), "-Prun"),
            directory,
            Map.of(MariaDbPrograms.VARIABLE, directory.toString()));

    assertThatThrownBy(() -> wrapper.awaitSuccess(Duration.ofMinutes(2)))
        .hasMessageContainingAll("ended with code 1", "Found no usable MariaDB")
        .hasMessageNotContaining("[ERROR]");
  }

  private void assertLetterIsReadBy(MariaDbChoice choice) throws Exception {
    try (EmbeddedMariaDb database = with(choice).start()) {
      assertThat(query(database, "SELECT id FROM letter")).isEqualTo("7");
    }
  }

  private EmbeddedMariaDb.Builder with(MariaDbChoice choice) {
    return EmbeddedMariaDb.in(directory.resolve("Ann's data")).choice(choice).bufferPool("32M");
  }
}

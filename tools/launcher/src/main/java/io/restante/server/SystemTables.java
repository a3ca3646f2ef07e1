package io.restante.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The data directory of a new MariaDB, without any secret. It is created once for a distribution,
 * and each new server gets a copy. Copying takes a tenth of the time of an installation.
 */
final class SystemTables {

  /** The name of the directory in the server zip, below that of MariaDB. */
  static final String PACKED = "system-tables";

  private static final Duration LIMIT = Duration.ofMinutes(5);

  /** The program that removes debug symbols. It is not installed everywhere. */
  private static final Path STRIP = Path.of("/usr/bin/strip");

  private static final String INSTALLER = "scripts/mariadb-install-db";
  private static final List<String> PROGRAMS =
      List.of(
          "bin/mariadb",
          "bin/mariadb-dump",
          "bin/mariadbd",
          "bin/my_print_defaults",
          "bin/resolveip");

  private final Path home;
  private final Path work;

  private SystemTables(Path home, Path work) {
    this.home = home;
    this.work = work;
  }

  /** Returns the directory. Servers share it, so copy it before you change it. */
  static Path of(Distribution distribution) {
    if (distribution.isPacked()) {
      return distribution.mariaDb().resolve(PACKED);
    }
    Path work = distribution.directory().resolve("installed");
    SystemTables tables = new SystemTables(distribution.mariaDb(), work);
    tables.makeExecutable();
    DirectoryMutex.in(work, tables::install);
    return tables.data();
  }

  /** Adds the option without which MariaDB does not run as root. */
  static void asRoot(List<String> command) {
    if (Objects.equals(System.getProperty("user.name"), "root")) {
      command.add("--user=root");
    }
  }

  /** Returns the name of the directory, which is different for each release of MariaDB. */
  private Path data() {
    try {
      long released = Files.getLastModifiedTime(home.resolve("bin/mariadbd")).toMillis();
      return work.resolve("tables-" + released);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void install() {
    if (Files.isDirectory(data())) {
      return;
    }
    strip();
    Path draft = work.resolve("draft");
    Directories.delete(draft);
    ServerProcess.start(
            "mariadb-install-db", work.resolve("install.log"), command(draft), work, Map.of())
        .awaitSuccess(LIMIT);
    try {
      Files.move(draft, data());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Removes debug symbols, which are nine tenths of the programs' size. If this fails, the programs
   * still work.
   */
  private void strip() {
    if (Files.isExecutable(STRIP)) {
      List<String> command = new ArrayList<>(List.of(STRIP.toString(), "--preserve-dates"));
      command.addAll(PROGRAMS);
      ServerProcess.start("strip", work.resolve("strip.log"), command, home, Map.of())
          .endsWithin(LIMIT);
    }
  }

  private void makeExecutable() {
    PROGRAMS.forEach(this::makeExecutable);
    makeExecutable(INSTALLER);
  }

  private void makeExecutable(String program) {
    Path path = home.resolve(program);
    if (!Files.isExecutable(path) && !path.toFile().setExecutable(true)) {
      throw new IllegalStateException("Cannot make " + path + " executable");
    }
  }

  private List<String> command(Path draft) {
    List<String> command = new ArrayList<>();
    command.add(home.resolve(INSTALLER).toString());
    command.addAll(List.of("--no-defaults", "--force", "--skip-name-resolve", "--skip-test-db"));
    // The tables are part of the server zip, so they name neither this machine nor its user.
    command.addAll(List.of("--cross-bootstrap", "--auth-root-socket-user=root"));
    command.add("--basedir=" + home);
    command.add("--datadir=" + draft);
    command.add(EmbeddedMariaDb.redoLogArgument(EmbeddedMariaDb.SMALL_REDO_LOG));
    asRoot(command);
    return command;
  }
}

package io.restante.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The data directory of a new MariaDB, without any secret. For the embedded programs, it is created
 * once, and each new server gets a copy. Copying takes a tenth of the time of an installation.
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

  private final MariaDbPrograms programs;
  private final Path work;

  private SystemTables(MariaDbPrograms programs, Path work) {
    this.programs = programs;
    this.work = work;
  }

  /** Returns the directory. Servers share it, so copy it before you change it. */
  static Path of(Distribution distribution, MariaDbPrograms embedded) {
    if (distribution.isPacked()) {
      return distribution.mariaDb().resolve(PACKED);
    }
    SystemTables tables = new SystemTables(embedded, workDirectory(distribution));
    DirectoryMutex.in(tables.work, tables::install);
    return tables.data();
  }

  static Path workDirectory(Distribution distribution) {
    return distribution.directory().resolve("installed");
  }

  /**
   * Runs MariaDB's installer, which writes its log and its temporary files beside the new
   * directory. It gets no {@code --user}, because it would then change the owner of the
   * installation's PAM plugin.
   */
  static void create(MariaDbPrograms programs, Path data) {
    List<String> command = new ArrayList<>();
    command.add(programs.program(MariaDbPrograms.INSTALLER).toString());
    command.addAll(List.of("--no-defaults", "--force", "--skip-name-resolve", "--skip-test-db"));
    // The tables are part of the server zip, so they name neither this machine nor its user.
    command.addAll(List.of("--cross-bootstrap", "--auth-root-socket-user=root"));
    // The script would split an absolute base directory at its spaces.
    command.add("--basedir=.");
    command.add("--datadir=" + data);
    command.add(EmbeddedMariaDb.redoLogArgument(EmbeddedMariaDb.SMALL_REDO_LOG));
    ServerProcess.start(
            MariaDbPrograms.INSTALLER,
            data.resolveSibling("install.log"),
            command,
            programs.home(),
            Map.of("TMPDIR", data.getParent().toString()))
        .awaitSuccess(LIMIT);
  }

  /** Returns the name of the directory, which is different for each release of MariaDB. */
  private Path data() {
    try {
      long released = Files.getLastModifiedTime(programs.server()).toMillis();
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
    create(programs, draft);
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
      ServerProcess.start("strip", work.resolve("strip.log"), command, programs.home(), Map.of())
          .endsWithin(LIMIT);
    }
  }

  /** Restores the modes of the embedded programs, which their jar does not have. */
  static void makeExecutable(Path home) {
    PROGRAMS.forEach(program -> setExecutable(home.resolve(program)));
    setExecutable(home.resolve(INSTALLER));
  }

  private static void setExecutable(Path path) {
    if (!Files.isExecutable(path) && !path.toFile().setExecutable(true)) {
      throw new IllegalStateException("Cannot make " + path + " executable");
    }
  }
}

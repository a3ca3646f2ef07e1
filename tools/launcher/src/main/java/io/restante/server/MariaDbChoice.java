package io.restante.server;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The MariaDB that a launcher uses: the one that the user has named, or else that of the
 * distribution if it runs on this machine, or else an installed one.
 *
 * @param embedded whether the programs are those of the distribution
 */
record MariaDbChoice(MariaDbPrograms programs, boolean embedded) {

  /** Chooses by a value of {@value MariaDbPrograms#VARIABLE}, which may be empty. */
  static MariaDbChoice of(Distribution distribution, String setting) {
    Optional<MariaDbPrograms> own = setting.isEmpty() ? embeddedIn(distribution) : Optional.empty();
    return new MariaDbChoice(
        own.orElseGet(() -> MariaDbPrograms.installed(setting)), own.isPresent());
  }

  /** Returns the programs of the distribution, or prints why they cannot be used. */
  static Optional<MariaDbPrograms> embeddedIn(Distribution distribution) {
    try {
      return Optional.of(find(distribution));
    } catch (IllegalStateException e) {
      Output.say("The embedded MariaDB cannot be used: " + Output.reason(e));
      return Optional.empty();
    }
  }

  /** The platform alone is no proof: the programs also need glibc and other libraries. */
  private static MariaDbPrograms find(Distribution distribution) {
    String platform = System.getProperty("os.name") + " " + System.getProperty("os.arch");
    if (!platform.equals("Linux amd64")) {
      throw new IllegalStateException("it needs Linux on x86-64, but this is " + platform);
    }
    Path home = distribution.mariaDb();
    Path server = home.resolve("bin/mariadbd");
    if (distribution.isPacked()) {
      if (!Files.isDirectory(home.resolve(SystemTables.PACKED))) {
        throw new IllegalStateException("this zip was built on a machine that cannot run it");
      }
      return MariaDbPrograms.of(server);
    }
    SystemTables.makeExecutable(home);
    // Without the lock, another JVM could be stripping the program.
    AtomicReference<MariaDbPrograms> programs = new AtomicReference<>();
    DirectoryMutex.in(
        SystemTables.workDirectory(distribution), () -> programs.set(MariaDbPrograms.of(server)));
    return programs.get();
  }
}

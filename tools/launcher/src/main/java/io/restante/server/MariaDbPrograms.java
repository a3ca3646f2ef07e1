package io.restante.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The programs of one installation of MariaDB, and the search for them.
 *
 * <p>{@code mvnw} runs this source file before a build, so it uses no other class of the project.
 *
 * @param server the path of {@code mariadbd}, without symbolic links
 */
record MariaDbPrograms(Path server, Series series) {

  static final String VARIABLE = "RESTANTE_MARIADB";
  static final String INSTALLER = "mariadb-install-db";

  private static final Series OLDEST = new Series(10, 11);
  private static final int VERSION_SECONDS = 60;

  /**
   * Directories that PATH often lacks. Debian gives {@code /usr/sbin} only to root, and Homebrew
   * does not link a formula with a version.
   */
  private static final List<String> USUAL_DIRECTORIES =
      List.of(
          "/usr/sbin",
          "/opt/homebrew/opt/mariadb@11.4/bin",
          "/usr/local/opt/mariadb@11.4/bin",
          "/opt/homebrew/bin",
          "/usr/local/bin");

  /** Ends with code 1 and the reason if no suitable MariaDB is installed. */
  public static void main(String... arguments) {
    try {
      installed(setting());
    } catch (IllegalStateException e) {
      System.err.println("restante: " + e.getMessage());
      System.exit(1);
    }
  }

  /** Returns the value of {@value #VARIABLE}, or an empty text. */
  static String setting() {
    return System.getenv().getOrDefault(VARIABLE, "").strip();
  }

  /** Returns the MariaDB at the path of the setting, or else the first suitable one on PATH. */
  static MariaDbPrograms installed(String setting) {
    String[] path = System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1);
    return installed(
        setting,
        System.getProperty("os.name"),
        Stream.concat(Stream.of(path), USUAL_DIRECTORIES.stream()).toList());
  }

  static MariaDbPrograms installed(String setting, String os, List<String> directories) {
    if (os.startsWith("Windows")) {
      throw new IllegalStateException(
          "On Windows, run this command in WSL 2. To install it: wsl --install");
    }
    if (setting.isEmpty() || setting.equalsIgnoreCase("system")) {
      return firstSuitable(
          serversIn(directories.stream().filter(each -> !each.isEmpty()).map(Path::of).toList()),
          "on PATH",
          "Install it, or set %s to the path of its mariadbd. %s"
              .formatted(
                  VARIABLE,
                  os.startsWith("Mac")
                      ? "With Homebrew:\n  brew install mariadb@11.4"
                      : "On Debian and Ubuntu:\n"
                          + "  sudo apt-get install mariadb-server-core mariadb-client"));
    }
    Path named = Path.of(setting).toAbsolutePath();
    return firstSuitable(
        Files.isRegularFile(named)
            ? List.of(named)
            : serversIn(List.of(named, named.resolve("bin"), named.resolve("sbin"))),
        "at " + named,
        "Set " + VARIABLE + " to the absolute path of mariadbd, or to 'system' to search PATH.");
  }

  /** Also returns each {@code mysqld}, so that an error can say why it does not serve. */
  private static List<Path> serversIn(List<Path> directories) {
    return Stream.of("mariadbd", "mysqld")
        .flatMap(name -> directories.stream().map(directory -> directory.resolve(name)))
        .filter(Files::isRegularFile)
        .toList();
  }

  private static MariaDbPrograms firstSuitable(List<Path> servers, String where, String advice) {
    Set<String> lines = new LinkedHashSet<>();
    lines.add("Found no usable MariaDB %s or newer %s.".formatted(OLDEST, where));
    for (Path server : servers) {
      try {
        MariaDbPrograms programs = of(server);
        List.of(INSTALLER, "my_print_defaults").forEach(programs::program);
        return programs;
      } catch (IllegalStateException e) {
        lines.add("  " + e.getMessage());
      }
    }
    lines.add(advice);
    throw new IllegalStateException(String.join("\n", lines));
  }

  /**
   * Asks a server program for its version.
   *
   * @throws IllegalStateException if it does not run, is not MariaDB, or is too old
   */
  static MariaDbPrograms of(Path program) {
    try {
      Path server = program.toRealPath();
      String version = versionOf(server);
      Series series =
          Series.in(version)
              .orElseThrow(() -> new IllegalStateException(server + " is not MariaDB: " + version));
      if (series.isBefore(OLDEST)) {
        throw new IllegalStateException(server + " is MariaDB " + series + ", which is too old");
      }
      return new MariaDbPrograms(server, series);
    } catch (IOException e) {
      throw new IllegalStateException(
          program + " does not run: " + Objects.toString(e.getMessage(), e.toString()), e);
    }
  }

  private static String versionOf(Path server) throws IOException {
    Process process =
        new ProcessBuilder(server.toString(), "--no-defaults", "--version")
            .redirectErrorStream(true)
            .start();
    try {
      if (!process.waitFor(VERSION_SECONDS, TimeUnit.SECONDS)) {
        throw new IOException("it has printed no version in " + VERSION_SECONDS + " s");
      }
      String output = new String(process.getInputStream().readAllBytes(), UTF_8);
      if (process.exitValue() != 0) {
        throw new IOException("exit code " + process.exitValue() + ". " + output.strip());
      }
      return output.replace(server.toString(), "").strip();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    } finally {
      process.destroyForcibly();
    }
  }

  /** Returns MariaDB's base directory, such as {@code /usr}. */
  Path home() {
    return server.resolveSibling("..").normalize();
  }

  /** Returns another program of this installation. PATH could have that of another version. */
  Path program(String name) {
    return directoryWith(name, "bin", "scripts").resolve(name);
  }

  /** Returns the directory with the texts of errors. */
  Path messages() {
    return directoryWith("english/errmsg.sys", "share/mariadb", "share/mysql", "share");
  }

  private Path directoryWith(String file, String... names) {
    List<Path> directories = Stream.of(names).map(home()::resolve).toList();
    return directories.stream()
        .filter(directory -> Files.isRegularFile(directory.resolve(file)))
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalStateException(
                    "%s is incomplete: %s is not in %s".formatted(server, file, directories)));
  }

  /** A release series, such as 11.4. Its releases have the same format of data. */
  record Series(int major, int minor) {

    private static final Pattern VERSION =
        Pattern.compile("(\\d{1,4})\\.(\\d{1,4})\\.[\\d-]+MariaDB");

    /** Returns the series of a version such as {@code 11.4.5-MariaDB} in the text. */
    static Optional<Series> in(String text) {
      Matcher version = VERSION.matcher(text);
      return version.find()
          ? Optional.of(
              new Series(Integer.parseInt(version.group(1)), Integer.parseInt(version.group(2))))
          : Optional.empty();
    }

    boolean isBefore(Series other) {
      return major == other.major ? minor < other.minor : major < other.major;
    }

    @Override
    public String toString() {
      return major + "." + minor;
    }
  }
}

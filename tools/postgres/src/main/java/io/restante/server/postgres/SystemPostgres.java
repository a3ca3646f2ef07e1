package io.restante.server.postgres;

import io.restante.server.Directories;
import io.restante.server.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A new cluster of Debian's PostgreSQL on loopback. Its superuser {@code shop} has no password. */
public final class SystemPostgres implements AutoCloseable {
  private static final Path VERSIONS = Path.of("/usr/lib/postgresql");

  /** PostgreSQL does not run as root. */
  private static final boolean ROOT = System.getProperty("user.name").equals("root");

  private final int port = Ports.free();
  private final Path directory;
  private final String options;

  /**
   * Creates and starts the cluster, in a temporary directory that its user can reach.
   *
   * @param options those of the program {@code postgres}
   */
  public SystemPostgres(String options) {
    this.options = options;
    try {
      directory = Files.createTempDirectory("restante-postgres");
      if (ROOT) {
        Files.setOwner(
            directory,
            directory
                .getFileSystem()
                .getUserPrincipalLookupService()
                .lookupPrincipalByName("postgres"));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    control("init", "-o", "--username=shop --auth=trust --encoding=UTF8 --no-locale --no-sync");
    start();
  }

  public static boolean isInstalled() {
    return Files.isDirectory(VERSIONS);
  }

  public int port() {
    return port;
  }

  public String jdbcUrl() {
    return "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=shop";
  }

  public void start() {
    control("start", "-o", options + " -h 127.0.0.1 -k '' -p " + port);
  }

  /** Ends all processes without a checkpoint, so that the next start recovers as after a crash. */
  public void kill() {
    control("stop", "--mode=immediate");
  }

  /** Returns the main process. */
  public long pid() {
    try {
      return Long.parseLong(Files.readAllLines(directory.resolve("data/postmaster.pid")).get(0));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Ends the cluster, and deletes it. */
  @Override
  public void close() {
    kill();
    Directories.delete(directory);
  }

  private void control(String... arguments) {
    List<String> command = new ArrayList<>();
    if (ROOT) {
      command.addAll(List.of("setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups"));
    }
    Path log = directory.resolve(arguments[0] + ".log");
    try (Stream<Path> versions = Files.list(VERSIONS)) {
      command.add(versions.max(Path::compareTo).orElseThrow().resolve("bin/pg_ctl").toString());
      command.add("--pgdata=data");
      command.addAll(List.of(arguments));
      Process control =
          new ProcessBuilder(command)
              .directory(directory.toFile())
              .redirectErrorStream(true)
              .redirectOutput(log.toFile())
              .start();
      if (!control.waitFor(2, TimeUnit.MINUTES) || control.exitValue() != 0) {
        throw new IllegalStateException("PostgreSQL has failed: " + Files.readString(log));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }
}

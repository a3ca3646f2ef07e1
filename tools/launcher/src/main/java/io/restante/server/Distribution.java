package io.restante.server;

import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The directory with WildFly and MariaDB, unpacked by Maven or from the server zip. All servers
 * share it. It contains programs and initial configurations, but never data.
 *
 * @param directory contains {@code wildfly/}, {@code mariadb/} and {@code undertow-core.jar}
 */
public record Distribution(Path directory) {

  /** The name of the system property with the directory. */
  public static final String PROPERTY = "restante.distribution";

  public Distribution {
    directory = directory.toAbsolutePath().normalize();
  }

  /**
   * Returns the distribution in the directory that the system property {@value #PROPERTY} names.
   */
  public static Distribution current() {
    String directory = System.getProperty(PROPERTY);
    if (directory == null) {
      throw new IllegalStateException("System property " + PROPERTY + " is not set");
    }
    return new Distribution(Path.of(directory));
  }

  /** Returns true for the server zip. It needs no preparation, and may be read-only. */
  boolean isPacked() {
    return Files.exists(directory.resolve("bin/restante"));
  }

  Path wildFly() {
    return existing("wildfly");
  }

  Path mariaDb() {
    return existing("mariadb");
  }

  /** Returns the jar that replaces WildFly's own Undertow. */
  Path undertow() {
    return directory.resolve("undertow-core.jar");
  }

  private Path existing(String name) {
    Path path = directory.resolve(name);
    if (!Files.isDirectory(path)) {
      String step =
          isPacked() ? "Unpack the zip again" : "Build the module tools/launcher, which unpacks it";
      throw new IllegalStateException(path + " is missing. " + step);
    }
    return path;
  }
}

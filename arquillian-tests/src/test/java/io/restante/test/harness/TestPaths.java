package io.restante.test.harness;

import java.nio.file.Path;

/** The paths of the build. Failsafe passes them as system properties. */
public final class TestPaths {

  private TestPaths() {}

  public static Path ear() {
    return path("restante.ear");
  }

  static Path directory(String name) {
    return path("restante.test.dir").resolve(name);
  }

  private static Path path(String property) {
    String value = System.getProperty(property);
    if (value == null) {
      throw new IllegalStateException(
          "System property " + property + " is not set; run the test through failsafe");
    }
    return Path.of(value);
  }
}

package io.restante.release;

import java.nio.file.Path;

/** The files that the build has made for the tests. */
final class Release {

  static final Path PROJECT = Path.of(System.getProperty("restante.project"));
  static final String VERSION = System.getProperty("restante.version");
  static final Path FOLDER = PROJECT.resolve("release/target/restante-" + VERSION);

  /** The name of the directory in the server zip. */
  static final String SERVER = "restante-server-" + VERSION;

  static final Path ZIP = FOLDER.resolve(SERVER + ".zip");

  /** The programs that {@code .ci/release-tools} installs. */
  static final Path TOOLS = PROJECT.resolve(".ci/target/release-tools/bin");

  private Release() {}
}

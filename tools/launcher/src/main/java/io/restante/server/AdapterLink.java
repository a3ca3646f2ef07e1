package io.restante.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * WildFly takes the URL of a resource adapter for the name of a file. So it does not find the
 * adapter below a directory such as {@code My Projects}. It finds it through a link with a plain
 * path.
 */
final class AdapterLink {
  private AdapterLink() {}

  /**
   * Returns a directory of modules with the link, if the server needs one. It ends with this JVM.
   */
  static Optional<Path> moduleDirectory(Path home) {
    Path module = home.toAbsolutePath().resolve("modules").resolve(ServerModules.ADAPTER_MODULE);
    if (module.toUri().getRawPath().indexOf('%') < 0) {
      return Optional.empty();
    }
    try {
      Path root = Files.createTempDirectory("restante-modules");
      Path link = root.resolve(ServerModules.ADAPTER_MODULE);
      Files.createDirectories(link.getParent());
      try (Stream<Path> directories = Files.walk(root)) {
        directories.forEach(directory -> directory.toFile().deleteOnExit());
      }
      Files.createSymbolicLink(link, module).toFile().deleteOnExit();
      return Optional.of(root);
    } catch (IOException e) {
      throw new UncheckedIOException(
          "Cannot create a link to " + module + " in the temporary directory", e);
    }
  }
}

package io.restante.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The command {@code bin/restante keys}. The EAR has its code, so that both read the same file. */
final class KeysCommand {
  private static final String MAIN = "io.restante.keys.KeyFileCommand";

  private KeysCommand() {}

  /** Runs the command in a JVM of its own, and returns its exit code. */
  static int run(Path ear, List<String> arguments) {
    try {
      Path jars = Files.createTempDirectory("restante-keys");
      try {
        unpack(ear, jars);
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(WildFlyHome.LIBRARY_ACCESS);
        command.addAll(
            List.of("-XX:TieredStopAtLevel=1", "-XX:-UsePerfData", "-cp", jars + "/*", MAIN));
        command.addAll(arguments);
        Process process = new ProcessBuilder(command).inheritIO().start();
        return process.onExit().join().exitValue();
      } finally {
        Directories.delete(jars);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void unpack(Path ear, Path directory) throws IOException {
    try (FileSystem archive = FileSystems.newFileSystem(ear);
        Stream<Path> libraries = Files.list(archive.getPath("lib"))) {
      for (Path jar :
          Stream.concat(libraries, Stream.of(archive.getPath("restante-ejb.jar"))).toList()) {
        Files.copy(jar, directory.resolve(jar.getFileName().toString()));
      }
    }
  }
}

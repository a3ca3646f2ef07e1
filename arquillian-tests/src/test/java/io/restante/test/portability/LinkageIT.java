package io.restante.test.portability;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Restante is compiled against the libraries of the current WildFly. On the oldest one, a missing
 * method fails only when its line runs, which can be in a rare recovery. So this test checks each
 * reference, without a server.
 */
@Tag("system")
class LinkageIT {
  @TempDir private static Path directory;
  private static List<Path> server;

  @BeforeAll
  static void unpackServer() throws IOException {
    server = unpack(Machine.OLDEST_WILDFLY, ".*/modules/.*\\.jar");
  }

  @Test
  void oldestWildFlyHasAllThatTheEarUses() throws IOException {
    List<Path> archives = unpack(Path.of(System.getProperty("restante.ear")), ".*\\.[jw]ar");
    for (Path archive : List.copyOf(archives)) {
      archives.addAll(unpack(archive, "/WEB-INF/lib/.*\\.jar"));
    }

    assertThat(
            Linkage.missing(
                archives, Stream.concat(jars("restante-adapter"), server.stream()).toList()))
        .isEmpty();
  }

  @Test
  void oldestWildFlyHasAllThatTheModulesUse() throws IOException {
    List<Path> modules =
        jars("restante-adapter", "qpid-jms-client", "restante-driver", "mariadb-java-client")
            .toList();

    assertThat(Linkage.missing(modules, server)).isEmpty();
  }

  @Test
  void missingLibraryIsFound() throws IOException {
    assertThat(Linkage.missing(jars("restante-driver").toList(), server))
        .anyMatch(
            line -> line.contains("PrimaryDriver uses org/mariadb/jdbc/Configuration.parse("));
  }

  private static Stream<Path> jars(String... names) {
    return Stream.of(names).map(name -> Path.of("../jms-config/target/cli", name + ".jar"));
  }

  private static List<Path> unpack(Path archive, String pattern) throws IOException {
    List<Path> files = new ArrayList<>();
    try (FileSystem zip = FileSystems.newFileSystem(archive);
        Stream<Path> entries = Files.walk(zip.getPath("/"))) {
      for (Path entry : entries.filter(each -> each.toString().matches(pattern)).toList()) {
        files.add(
            Files.write(Files.createTempFile(directory, "", ".jar"), Files.readAllBytes(entry)));
      }
    }
    return files;
  }
}

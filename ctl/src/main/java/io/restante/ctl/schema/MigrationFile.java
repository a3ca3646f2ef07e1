package io.restante.ctl.schema;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URL;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/** A migration file of this build, with the values that Flyway stores in its history. */
record MigrationFile(String file, List<String> lines) {
  private static final String FIRST = "/db/migration/V001__create_access.sql";

  /** Returns all migrations in their order. Their numbers begin at 1, and have no gaps. */
  static List<MigrationFile> all() throws IOException {
    URL first = MigrationFile.class.getResource(FIRST);
    if (first.openConnection() instanceof JarURLConnection entry) {
      try (FileSystem jar = FileSystems.newFileSystem(pathOf(entry.getJarFileURL()))) {
        return in(jar.getPath(FIRST).getParent());
      }
    }
    return in(pathOf(first).getParent());
  }

  private static Path pathOf(URL file) {
    return Path.of(URI.create(file.toString()));
  }

  private static List<MigrationFile> in(Path directory) throws IOException {
    List<MigrationFile> all = new ArrayList<>();
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : files.sorted().toList()) {
        all.add(new MigrationFile(file.getFileName().toString(), Files.readAllLines(file)));
      }
    }
    return all;
  }

  String version() {
    return file.substring(1, file.indexOf("__"));
  }

  String description() {
    return file.replaceAll("^V[0-9]+__|\\.sql$", "").replace('_', ' ');
  }

  /** Returns the CRC32 of the lines without their ends, as Flyway computes it. */
  int checksum() {
    CRC32 sum = new CRC32();
    lines.forEach(line -> sum.update(line.getBytes(UTF_8)));
    return (int) sum.getValue();
  }
}

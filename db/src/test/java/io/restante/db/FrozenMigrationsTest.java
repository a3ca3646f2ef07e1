package io.restante.db;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares the migrations of the server and of the client with their recorded hashes. */
class FrozenMigrationsTest {
  private static final Path ROOT = Path.of("..");
  private static final Path HASHES = ROOT.resolve("compatibility/migrations.sha256");

  /** These files change no schema, so each release may have its own. */
  private static final String QUERIES =
      "db/src/main/resources/db/(older-nodes|flush-remedy|other-galera-server|unbuffered-log)\\.sql";

  @Test
  void eachMigrationIsListedAndUnchanged() throws IOException, NoSuchAlgorithmException {
    List<String> present = new ArrayList<>();
    for (String module : List.of("db", "client")) {
      try (Stream<Path> files = Files.walk(ROOT.resolve(module))) {
        for (Path file : files.toList()) {
          String name = ROOT.relativize(file).toString().replace('\\', '/');
          if (name.matches(".*/src/main/resources/.*\\.sql") && !name.matches(QUERIES)) {
            present.add(sha256(file) + "  " + name);
          }
        }
      }
    }

    assertThat(present)
        .as(
            "Never change a migration. Add a new one, and its line to compatibility/migrations.sha256")
        .containsExactlyInAnyOrderElementsOf(Files.readAllLines(HASHES));
  }

  /** Ignores the line ends of a checkout on Windows, as Flyway does. */
  private static String sha256(Path file) throws IOException, NoSuchAlgorithmException {
    byte[] text = Files.readString(file).replace("\r\n", "\n").getBytes(StandardCharsets.UTF_8);
    return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(text));
  }
}

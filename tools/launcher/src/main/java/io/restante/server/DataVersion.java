package io.restante.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.restante.server.MariaDbPrograms.Series;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Keeps a data directory with the release series of MariaDB that made it. An older series may not
 * read the files, and a newer one converts them without a way back.
 */
final class DataVersion {

  /** MariaDB's installer writes its version to one of these files. 10.11 uses the second. */
  private static final List<String> FILES = List.of("mariadb_upgrade_info", "mysql_upgrade_info");

  private DataVersion() {}

  /** Fails if another series has made the data. Changes nothing. */
  static void require(Path data, MariaDbPrograms programs) {
    Series running = programs.series();
    for (Path file : filesIn(data)) {
      Series stored = Series.in(read(file)).orElse(running);
      if (!stored.equals(running)) {
        String refusal =
            """
            MariaDB %1$s made the data in %2$s, but %3$s is MariaDB %4$s. The data are unchanged.
            Set %5$s as it was for these data, or to the path of a mariadbd %1$s. Or choose \
            another data directory.\
            """
                .formatted(stored, data, programs.server(), running, MariaDbPrograms.VARIABLE);
        String upgrade =
            "\nTo convert the data to %s, make a copy of them, and then delete %s"
                .formatted(running, file);
        throw new IllegalStateException(stored.isBefore(running) ? refusal + upgrade : refusal);
      }
    }
  }

  /** Records the series if the data have none. Call this before the server changes a file. */
  static void recordIfMissing(Path data, MariaDbPrograms programs) {
    if (filesIn(data).isEmpty()) {
      SecretFile.write(data.resolve(FILES.get(0)), programs.series() + ".0-MariaDB");
    }
  }

  private static List<Path> filesIn(Path data) {
    return FILES.stream().map(data::resolve).filter(Files::exists).toList();
  }

  private static String read(Path file) {
    try {
      return Files.readString(file, ISO_8859_1);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

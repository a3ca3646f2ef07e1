package io.restante.client.database;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;

/** Opens SQLite files. The application provides the driver {@code org.xerial:sqlite-jdbc}. */
public final class SqliteFile {
  private static final System.Logger LOG = System.getLogger(SqliteFile.class.getName());
  private static final Duration LIBRARY_LOAD_TIME = Duration.ofMinutes(10);

  private SqliteFile() {}

  /**
   * Returns a connection that flushes each commit, and waits up to 30 seconds for another writer.
   * Only its owner can read a new file.
   */
  public static Connection open(Path file) throws SQLException {
    return open(file, Duration.ofSeconds(30));
  }

  /** Returns the same kind of connection, with another wait for locks. */
  public static synchronized Connection open(Path file, Duration lockWait) throws SQLException {
    createIfAbsent(file);
    placeLibraryBeside(file);
    return DriverManager.getConnection(
        "jdbc:sqlite:"
            + file.toUri()
            + "?busy_timeout="
            + lockWait.toMillis()
            + "&journal_mode=WAL&synchronous=FULL");
  }

  /**
   * Lets the driver unpack its native library beside the file, because many systems forbid
   * execution in the temporary folder. If {@code org.sqlite.tmpdir} is set, it stays.
   */
  public static void placeLibraryBeside(Path file) {
    Path folder = file.toAbsolutePath().getParent();
    if (System.getProperties().putIfAbsent("org.sqlite.tmpdir", folder.toString()) == null) {
      deleteOldLibraries(folder);
    }
  }

  /** Each killed process leaves its copy. A running process needs the file only to load it. */
  private static void deleteOldLibraries(Path folder) {
    Instant loaded = Instant.now().minus(LIBRARY_LOAD_TIME);
    try (DirectoryStream<Path> copies =
        Files.newDirectoryStream(folder, "sqlite-*-*sqlitejdbc.*")) {
      for (Path copy : copies) {
        if (Files.getLastModifiedTime(copy).toInstant().isBefore(loaded)) {
          Files.deleteIfExists(copy);
        }
      }
    } catch (IOException failure) {
      LOG.log(Level.DEBUG, "An old copy of the SQLite library cannot be deleted.", failure);
    }
  }

  private static void createIfAbsent(Path file) throws SQLException {
    if (!file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      return;
    }
    try {
      Files.createFile(
          file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    } catch (IOException failure) {
      if (!Files.exists(file)) {
        throw new SQLException(
            file + " cannot be created. Check that its folder exists and is writable.", failure);
      }
    }
  }
}

package io.restante.server;

import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Cuts {@link StaleRecords} off the redo log of a stopped MariaDB. This is the command {@code
 * bin/restante repair-redo-log}, and a step of each start of the embedded MariaDB. Once MariaDB has
 * a fix, this class and the two that it uses can go.
 *
 * <p>It holds the lock of {@code aria_log_control}, as a running server does. It flushes a copy of
 * the block, and then writes one zero to the log. So a crash leaves the log unchanged or repaired,
 * and the step can run again.
 */
final class RedoLogRepair {

  /** The log may have stale records, and is unchanged. The operator must decide. */
  static final class InDoubtException extends IllegalStateException {
    InDoubtException(String message) {
      super(message);
    }
  }

  /** The result of a run, with a sentence for the operator. */
  record Result(boolean repaired, String message) {}

  private static final String LOG = "ib_logfile0";
  private static final String SERVER_LOCK = "aria_log_control";

  /** A server that was just killed can hold its lock for a moment. */
  private static final Duration LOCK_WAIT = Duration.ofSeconds(1);

  private final Path data;
  private final Path file;

  /**
   * @param data MariaDB's {@code datadir}
   * @param logs its {@code innodb_log_group_home_dir}, which is usually the same
   */
  RedoLogRepair(Path data, Path logs) {
    this.data = data;
    this.file = logs.resolve(LOG);
  }

  /**
   * Repairs the log if it needs a repair.
   *
   * @throws InDoubtException unless the operator has accepted this doubt
   */
  Result run() {
    try {
      return hasRecords() ? runLocked() : new Result(false, "There is no redo log in " + data);
    } catch (AccessDeniedException e) {
      throw new IllegalStateException(
          "The user %s may not use %s. Repair the redo log as MariaDB's user"
              .formatted(System.getProperty("user.name"), e.getFile()),
          e);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private boolean hasRecords() throws IOException {
    try {
      // A restored backup has a log that is empty, or has only a checkpoint.
      return Files.size(file) > RedoLog.RING + RedoLog.BLOCK;
    } catch (NoSuchFileException e) {
      if (Files.isDirectory(data)
          && Stream.of("ibdata1", "mysql", "mariadb")
              .map(data::resolve)
              .allMatch(Files::notExists)) {
        return false;
      }
      throw new IllegalArgumentException(
          file
              + " does not exist. Name MariaDB's datadir, and then its innodb_log_group_home_dir if"
              + " that is set",
          e);
    }
  }

  private Result runLocked() throws IOException {
    Path control = data.resolve(SERVER_LOCK);
    if (Files.notExists(control)) {
      return check(false);
    }
    try (FileChannel lock = FileChannel.open(control, WRITE)) {
      if (!Waiting.until(LOCK_WAIT, () -> tryLock(lock))) {
        throw new IllegalStateException(
            "MariaDB is running on " + data + ". Repair its redo log only before a start");
      }
      return check(true);
    }
  }

  private Result check(boolean locked) throws IOException {
    try (FileChannel channel = FileChannel.open(file, READ, WRITE);
        Arena arena = Arena.ofConfined()) {
      RedoLog log =
          new RedoLog(channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size(), arena));
      if (!log.hasKnownFormat()) {
        return doubt("its format is unknown", "format-%08x".formatted(log.format()));
      }
      OptionalLong checkpoint = log.checkpoint();
      if (checkpoint.isEmpty()) {
        return doubt("it has no valid checkpoint", "header-" + log.lsn(0));
      }
      StaleRecords.Finding finding = StaleRecords.find(log, checkpoint.getAsLong());
      long lsn = log.lsn(finding.position());
      return switch (finding.verdict()) {
        case INTACT -> new Result(false, "%s is intact, and ends at LSN %d".formatted(file, lsn));
        case IN_DOUBT -> doubt("it may be damaged from LSN " + lsn + " on", "lsn-" + lsn);
        case STALE ->
            locked
                ? cut(channel, log, finding.position())
                : doubt(
                    "it has stale records, and without %s it may be in use".formatted(SERVER_LOCK),
                    "lsn-" + lsn);
      };
    }
  }

  private Result cut(FileChannel channel, RedoLog log, long position) throws IOException {
    long block = position - position % RedoLog.BLOCK;
    Path copy =
        file.resolveSibling(
            "restante-redo-lsn-%d-offset-%d".formatted(log.lsn(position), log.offset(block)));
    keep(log.slice(block, block + RedoLog.BLOCK), copy);
    channel.write(ByteBuffer.allocate(1), log.offset(position));
    channel.force(false);
    return new Result(
        true,
        "Cut stale records off %s at LSN %d. No confirmed commit is lost. The block is kept in %s"
            .formatted(file, log.lsn(position), copy));
  }

  /** A block has rows, so only the owner can read the copy, as with each temporary file. */
  private static void keep(ByteBuffer block, Path copy) throws IOException {
    Path draft = Files.createTempFile(copy.getParent(), "restante-redo-", ".new");
    try (FileChannel channel = FileChannel.open(draft, WRITE);
        FileChannel directory = FileChannel.open(copy.getParent(), READ)) {
      while (block.hasRemaining()) {
        channel.write(block);
      }
      channel.force(true);
      Files.move(draft, copy, StandardCopyOption.ATOMIC_MOVE);
      directory.force(true);
    } finally {
      Files.deleteIfExists(draft);
    }
  }

  /** The name of the operator's file has the subject of the doubt, so it accepts no later one. */
  private Result doubt(String reason, String subject) {
    Path accepted = file.resolveSibling("restante-redo-accept-" + subject);
    if (Files.exists(accepted)) {
      return new Result(
          false, "%s is in doubt, because %s. %s accepts this".formatted(file, reason, accepted));
    }
    throw new InDoubtException(
        """
        The redo log %s is in doubt, because %s. Nothing was changed. A start could damage tables.
        If another server has the data, copy this one anew from it. Otherwise keep a copy of %s, run
          touch '%s'
        and start again. Then check the tables, as docs/operations/crash-recovery.md describes"""
            .formatted(file, reason, data, accepted));
  }

  private static boolean tryLock(FileChannel channel) {
    try {
      return channel.tryLock() != null;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

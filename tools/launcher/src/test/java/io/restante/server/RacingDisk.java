package io.restante.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Delays each write of MariaDB to its redo log by 0.2 ms, so that other threads append to the
 * buffer meanwhile. It records the writes, or kills the server after a bad one. It needs Linux and
 * gcc.
 *
 * <p>It recognizes a bad write in another way than {@link StaleRecords}: a valid record follows the
 * appended ones, and was already in the buffer before the delay.
 */
final class RacingDisk {
  private static final String SOURCE =
      """
      #define _GNU_SOURCE
      #include <fcntl.h>
      #include <signal.h>
      #include <stdarg.h>
      #include <stdint.h>
      #include <stdio.h>
      #include <stdlib.h>
      #include <string.h>
      #include <sys/syscall.h>
      #include <unistd.h>

      static int is_redo_log(int fd) {
        char link[64], name[4096] = "";
        snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
        return readlink(link, name, sizeof name - 1) > 0 && strstr(name, "/ib_logfile0");
      }

      /* Returns the end of the valid record at an index, or 0. Its lap must be that of the first. */
      static size_t next(const uint8_t *block, size_t size, size_t start, int *lap) {
        size_t at = start;
        while (at + 2 < size && block[at] > 1) {
          size_t length = block[at] & 15, more = block[at + 1];
          if (!length) length = 15 + (more < 128 ? more : 128 + ((more & 127) << 8 | block[at + 2]));
          at += 1 + length;
        }
        if (at == start || at + 5 > size || (*lap >= 0 && block[at] != *lap)) return 0;
        uint32_t crc = ~0u, stored;
        for (size_t i = start; i < at; i++) {
          crc ^= block[i];
          for (int bit = 0; bit < 8; bit++) crc = crc >> 1 ^ (crc & 1 ? 0x82f63b78 : 0);
        }
        memcpy(&stored, block + at + 1, 4);
        *lap = block[at];
        return __builtin_bswap32(stored) == ~crc ? at + 5 : 0;
      }

      /* Returns the index of the first stale record that recovery would apply, or 0. */
      static size_t stale(const uint8_t *before, const uint8_t *after, size_t size, size_t zero) {
        int lap = -1;
        if (zero == size || before[zero]) return 0;
        for (size_t at = zero, end; (end = next(after, size, at, &lap)); at = end) {
          if (!memcmp(before + at, after + at, size - at)) return at;
        }
        return 0;
      }

      static void append(const char *file, const void *bytes, size_t count) {
        int fd = open(file, O_WRONLY | O_APPEND);
        if (fd >= 0 && (write(fd, bytes, count) != (ssize_t) count || close(fd))) abort();
      }

      ssize_t pwrite64(int fd, const void *bytes, size_t count, off64_t offset) {
        if (offset < 12288 || count % 512 || !is_redo_log(fd)) {
          return syscall(SYS_pwrite64, fd, bytes, count, offset);
        }
        uint8_t *before = malloc(count), *after;
        if (!before || posix_memalign((void **) &after, 4096, count)) abort();
        memcpy(before, bytes, count);
        usleep(200);
        memcpy(after, bytes, count);
        size_t raced = 0;
        while (raced < count && before[raced] == after[raced]) raced++;
        ssize_t written = syscall(SYS_pwrite64, fd, after, count, offset);
        int64_t head[] = {offset, count, raced};
        append(getenv("RACING_TRACE"), head, sizeof head);
        append(getenv("RACING_TRACE"), after, count);
        size_t first = stale(before, after, count, raced);
        if (first && !access(getenv("RACING_CRASH"), F_OK)) {
          int64_t range[] = {offset + raced, offset + first};
          append(getenv("RACING_CRASH"), range, sizeof range);
          kill(getpid(), SIGKILL);
        }
        free(before);
        free(after);
        return written;
      }

      /* Hides the block size of the real disk, which would be the smallest size of a write. */
      int open64(const char *path, int flags, ...) {
        va_list more;
        va_start(more, flags);
        int mode = va_arg(more, int);
        va_end(more);
        if (strstr(path, "/physical_block_size")) return -1;
        return syscall(SYS_openat, AT_FDCWD, path, flags, mode);
      }

      ssize_t pwrite(int fd, const void *bytes, size_t count, off_t offset) {
        return pwrite64(fd, bytes, count, offset);
      }
      """;

  /** The offsets in the file of a bad write. */
  record Crash(long lostZero, long firstStale) {}

  private final Path library;
  private final Path trace;
  private final Path crash;

  RacingDisk(Path directory) throws IOException {
    library = directory.resolve("racing-disk.so");
    trace = directory.resolve("trace");
    crash = directory.resolve("crash");
    Path source = Files.writeString(directory.resolve("racing-disk.c"), SOURCE);
    List<String> gcc =
        List.of("gcc", "-O1", "-shared", "-fPIC", "-o", library.toString(), source.toString());
    ServerProcess.start("gcc", directory.resolve("gcc.log"), gcc, directory, Map.of())
        .awaitSuccess(Duration.ofMinutes(2));
  }

  /** Returns the variables with which MariaDB uses this disk. */
  Map<String, String> environment() {
    return Map.of(
        "LD_PRELOAD", library.toString(),
        "RACING_TRACE", trace.toString(),
        "RACING_CRASH", crash.toString());
  }

  void crashAtBadWrite() throws IOException {
    Files.createFile(crash);
  }

  /** Returns the write at which the server has crashed. Later bad writes do not kill it. */
  Crash takeCrash() throws IOException {
    ByteBuffer range = read(crash);
    assertThat(range.remaining()).as("bytes that describe the bad write").isEqualTo(16);
    return new Crash(range.getLong(), range.getLong());
  }

  /** Begins to record the writes. The server must be stopped. */
  void record() throws IOException {
    Files.createFile(trace);
  }

  /** Ends the recording. The first write must be in the first lap of the ring. */
  List<RedoLogReplay.Write> takeWrites(long capacity) throws IOException {
    List<RedoLogReplay.Write> writes = new ArrayList<>();
    long lap = 0;
    for (ByteBuffer entries = read(trace); entries.hasRemaining(); ) {
      long inRing = entries.getLong() - RedoLog.RING;
      byte[] bytes = new byte[(int) entries.getLong()];
      int racedAt = (int) entries.getLong();
      entries.get(bytes);
      if (!writes.isEmpty() && lap + inRing < writes.getLast().position()) {
        lap += capacity;
      }
      writes.add(new RedoLogReplay.Write(lap + inRing, bytes, racedAt));
    }
    return writes;
  }

  private static ByteBuffer read(Path file) throws IOException {
    ByteBuffer content = ByteBuffer.wrap(Files.readAllBytes(file)).order(ByteOrder.nativeOrder());
    Files.delete(file);
    return content;
  }
}

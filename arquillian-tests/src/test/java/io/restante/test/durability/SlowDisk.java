package io.restante.test.durability;

import io.restante.test.harness.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * Holds back the writes of MariaDB to its redo log. Commits become visible meanwhile, and a kill
 * takes them back. It needs Linux and gcc.
 */
final class SlowDisk {
  private static final String SOURCE =
      """
      #define _GNU_SOURCE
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

      ssize_t pwrite64(int fd, const void *bytes, size_t count, off64_t offset) {
        while (access(getenv("SLOW_DISK"), F_OK) == 0 && is_redo_log(fd)) usleep(1000);
        return syscall(SYS_pwrite64, fd, bytes, count, offset);
      }

      ssize_t pwrite(int fd, const void *bytes, size_t count, off_t offset) {
        return pwrite64(fd, bytes, count, offset);
      }
      """;

  private final Path library;
  private final Path stalled;

  SlowDisk(Path directory) throws IOException {
    library = directory.resolve("slow-disk.so");
    stalled = directory.resolve("stalled");
    Path source = Files.writeString(directory.resolve("slow-disk.c"), SOURCE);
    Program.of("gcc", "-shared", "-fPIC", "-o", library.toString(), source.toString()).run();
  }

  /** Returns the variables with which MariaDB uses this disk. */
  Map<String, String> environment() {
    return Map.of("LD_PRELOAD", library.toString(), "SLOW_DISK", stalled.toString());
  }

  void stall() throws IOException {
    Files.createFile(stalled);
  }

  void resume() throws IOException {
    Files.deleteIfExists(stalled);
  }
}

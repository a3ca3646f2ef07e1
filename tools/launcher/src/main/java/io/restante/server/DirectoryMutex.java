package io.restante.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** A lock for builds and tests that prepare something in the same distribution. */
final class DirectoryMutex {

  private DirectoryMutex() {}

  /** Runs the task while no other thread or process runs one for this directory. */
  static void in(Path directory, Runnable task) {
    synchronized (DirectoryMutex.class) {
      try {
        Files.createDirectories(directory);
        Path file = directory.resolve("lock");
        try (FileChannel channel =
                FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            FileLock lock = channel.lock()) {
          if (lock.isValid()) {
            task.run();
          }
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}

package io.restante.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * A lock that allows only one launcher for a data directory. The operating system releases it when
 * the process ends, even after {@code kill -9}.
 */
final class DirectoryLock implements AutoCloseable {

  private final FileChannel channel;

  private DirectoryLock(FileChannel channel) {
    this.channel = channel;
  }

  /**
   * Locks the directory, and stops the WildFly that a killed launcher has left there.
   *
   * @param advice the last sentence of the error
   * @throws IllegalStateException if another process has locked the directory
   */
  static DirectoryLock takeOver(Path directory, String advice) {
    try {
      Directories.createPrivate(directory);
      FileChannel channel =
          FileChannel.open(
              directory.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
      FileLock lock = channel.tryLock();
      if (lock == null) {
        channel.close();
        throw new IllegalStateException(
            "Restante is already running on %s. %s".formatted(directory, advice));
      }
      if (WildFlyServer.stopLeftover(directory.resolve("wildfly"))) {
        Output.say("Stopped the WildFly of an earlier run");
      }
      return new DirectoryLock(channel);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    try {
      channel.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

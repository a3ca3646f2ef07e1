package io.restante.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The command {@code bin/restante downgrade}. It changes the configuration of a stopped node,
 * because a running WildFly refuses to remove what an application uses.
 */
final class DowngradeCommand {
  private DowngradeCommand() {}

  static void run(Distribution distribution, NodeSettings settings, List<String> scripts) {
    Path base = settings.data().resolve("wildfly");
    try {
      requireOwner(base);
      DirectoryLock lock = DirectoryLock.takeOver(settings.data(), "Stop it first");
      try (lock) {
        new KeptConfiguration(WildFlyHome.of(distribution), base)
            .downgrade(scripts, settings.variables());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Root would leave files that the server's user cannot read. */
  private static void requireOwner(Path base) throws IOException {
    if (Files.notExists(base)) {
      throw new IllegalArgumentException(
          "No node has run on %s. Check %s".formatted(base.getParent(), Launcher.DATA_DIRECTORY));
    }
    String owner = Files.getOwner(base).getName();
    if (System.getProperty("user.name").equals("root") && !owner.equals("root")) {
      throw new IllegalArgumentException("Run this command as the user " + owner);
    }
  }
}

package io.restante.test.failover;

import io.restante.test.harness.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Debian's HAProxy with a configuration of the page. */
final class HaProxy {

  private HaProxy() {}

  /**
   * Starts the process, and waits until it listens.
   *
   * @param socket the socket for commands that the configuration names
   */
  static Program start(String configuration, Path socket) throws IOException {
    // Only root can become another user.
    String runnable =
        Program.AS_ROOT ? configuration : configuration.replace("  user haproxy\n", "");
    Path file = Files.writeString(Path.of(socket + ".cfg"), runnable);
    Program proxy =
        Program.of("/usr/sbin/haproxy", "-db", "-f", file.toString())
            .output(Path.of(socket + ".log"))
            .start();
    proxy.awaitThat(() -> Files.exists(socket));
    return proxy;
  }
}

package io.restante.server;

import java.io.IOException;
import java.net.URI;
import java.util.Optional;
import java.util.stream.Stream;

/** The dispatch state of the installation. A node is ready in each of them. */
enum Dispatch {
  RUNNING,
  PAUSED,
  RESTORED;

  /**
   * Reads the readiness of a node, which needs no token. Returns nothing if the node does not
   * answer, or has no database.
   */
  static Optional<Dispatch> ofNode(URI root) {
    String checks;
    try {
      checks = Http.get(root.resolve("health/ready"));
    } catch (IOException e) {
      return Optional.empty();
    }
    // The launcher has no library for JSON. Only the check "dispatch" has a state as its detail.
    return checks.contains("\"dispatch\"")
        ? Stream.of(RESTORED, PAUSED)
            .filter(state -> checks.contains("\"" + state + "\""))
            .findFirst()
            .or(() -> Optional.of(RUNNING))
        : Optional.empty();
  }
}

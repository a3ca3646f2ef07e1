package io.restante.platform.database.migration;

/** Nodes run that are too old for the pending migrations. The start waits until they stop. */
public final class OlderNodesException extends IllegalStateException {
  OlderNodesException(String names) {
    super(
        ("These nodes are older than release 8, and still run: %s. Nothing was changed. Stop them."
                + " This node starts 30 seconds after their last heartbeat.")
            .formatted(names));
  }
}

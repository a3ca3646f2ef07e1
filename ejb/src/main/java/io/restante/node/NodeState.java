package io.restante.node;

import java.time.Instant;

/**
 * A row of the nodes.
 *
 * @param startedAt null if the node runs an earlier build
 */
public record NodeState(
    String name, String version, Instant startedAt, Instant seenAt, NodeHealth health) {}

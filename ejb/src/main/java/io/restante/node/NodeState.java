package io.restante.node;

import java.time.Instant;

/**
 * A snapshot of one row of the table {@code node}.
 *
 * @param startedAt null if the node runs an earlier build
 */
public record NodeState(
    String name, String version, Instant startedAt, Instant seenAt, NodeHealth health) {}

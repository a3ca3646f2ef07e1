package io.restante.node.health;

import io.restante.node.NodeStatus;
import java.time.Instant;
import java.util.List;

/**
 * A node as administrators see it.
 *
 * @param commit null if the build does not name it, and while there are no checks
 * @param checks empty unless the node runs and reports its readiness
 * @param checkedAt the end of its last consistency check, or null
 */
public record NodeReport(
    String name,
    String version,
    String commit,
    Instant startedAt,
    NodeStatus status,
    List<HealthCheck> checks,
    Instant checkedAt,
    Instant seenAt) {}

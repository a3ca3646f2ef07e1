package io.restante.node;

import java.time.Instant;

/**
 * What a node reports about itself.
 *
 * @param checks the checks of its readiness and its commit, as JSON
 * @param checkedAt the end of its last consistency check, or null
 */
public record NodeHealth(NodeStatus status, String checks, Instant checkedAt) {}

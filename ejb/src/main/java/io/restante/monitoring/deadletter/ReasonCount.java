package io.restante.monitoring.deadletter;

import java.time.Instant;

/**
 * The dead letters of a resource that have one reason.
 *
 * @param reason null if their consumers gave none
 * @param lastSeen when the last of them became a dead letter. Null unless the resource is a group
 * @param partial whether the resource has older dead letters that were not counted
 */
public record ReasonCount(
    String resource,
    String reason,
    long count,
    Instant firstSentAt,
    Instant lastSentAt,
    Instant lastSeen,
    boolean partial) {}

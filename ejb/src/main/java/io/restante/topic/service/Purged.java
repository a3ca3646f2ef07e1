package io.restante.topic.service;

import io.restante.topic.NeededBy;

/**
 * The result of a purge.
 *
 * @param events the number of removed events
 * @param bytes their total size
 * @param firstPosition the position of the first retained event, or the next one if there is none
 * @param hasMore whether the purge must be repeated. Only a topic with {@code latestPerKey} removes
 *     events in steps. Null for other topics
 * @param neededBy the group that needs the oldest remaining event if the purge was shortened for a
 *     group, else null
 */
public record Purged(
    long events, long bytes, long firstPosition, Boolean hasMore, NeededBy neededBy) {}

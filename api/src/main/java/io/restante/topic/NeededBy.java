package io.restante.topic;

import java.time.Instant;

/**
 * The consumer group that needs the oldest event of a topic.
 *
 * @param group the name of the group
 * @param since the time at which that event was published
 */
public record NeededBy(String group, Instant since) {}

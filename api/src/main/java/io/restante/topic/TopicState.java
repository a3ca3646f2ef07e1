package io.restante.topic;

import io.restante.access.Protection;
import java.time.Instant;

/**
 * The settings and counters of a topic.
 *
 * @param address the address
 * @param settings the settings
 * @param paused whether an administrator has paused the topic, so that it accepts no events
 * @param inconsistent whether the counters do not match the events. The topic accepts no changes
 *     until an administrator has repaired it
 * @param generation rises after a restore of the database
 * @param firstPosition the position of the first retained event
 * @param lastPosition the last position that was used, or {@code firstPosition - 1} if the topic
 *     has no events
 * @param storedEvents the number of retained events
 * @param storedBytes the total size of these events
 * @param latestEvents the number of removed events that are kept as the latest of their keys
 * @param latestBytes the total size of these events
 * @param groups the number of consumer groups
 * @param neededBy the group that needs the oldest event. Null if no group needs one, and in lists
 *     of topics
 * @param createdAt the time at which the topic was created
 * @param protection the protected fields and headers
 */
public record TopicState(
    TopicAddress address,
    TopicSettings settings,
    boolean paused,
    boolean inconsistent,
    long generation,
    long firstPosition,
    long lastPosition,
    long storedEvents,
    long storedBytes,
    long latestEvents,
    long latestBytes,
    long groups,
    NeededBy neededBy,
    Instant createdAt,
    Protection protection) {}

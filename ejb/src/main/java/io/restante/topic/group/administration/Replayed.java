package io.restante.topic.group.administration;

/**
 * The result of a replay.
 *
 * @param replayed the number of events that the group delivers again
 * @param hasMore whether the key has more events than one request replays
 * @param through if there are more: the {@code after} of the next request
 */
public record Replayed(int replayed, boolean hasMore, Long through) {}

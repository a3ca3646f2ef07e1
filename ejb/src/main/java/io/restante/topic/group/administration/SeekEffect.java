package io.restante.topic.group.administration;

/**
 * The effect of a seek on a group.
 *
 * @param after the position after which the group continues
 * @param skippedEvents the unfinished events up to this position
 * @param remainingEvents the events after this position, also the finished ones
 * @param deletedDeadLetters the dead letters after this position
 * @param exact false if the numbers of events are upper bounds
 */
public record SeekEffect(
    long after, long skippedEvents, long remainingEvents, long deletedDeadLetters, boolean exact) {}

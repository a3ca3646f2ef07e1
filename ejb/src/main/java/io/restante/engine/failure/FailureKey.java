package io.restante.engine.failure;

/**
 * The failure that made a dead letter.
 *
 * @param resourceId the id of the queue or group
 * @param position the sequence of the message, or the position of the event
 * @param number tells this failure from earlier ones. An earlier build leaves their rows behind
 */
public record FailureKey(long resourceId, long position, long number) {}

package io.restante.engine.failure;

/**
 * Identifies the failure that made a dead letter, as the key of its detail text.
 *
 * @param resourceId the id of the queue or group
 * @param position the sequence of the message, or the position of the event
 * @param number tells this failure from earlier ones. An earlier build leaves their rows behind
 */
public record FailureKey(long resourceId, long position, long number) {}

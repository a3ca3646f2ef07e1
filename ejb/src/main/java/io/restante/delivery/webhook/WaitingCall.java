package io.restante.delivery.webhook;

/**
 * An event that waits for its call.
 *
 * @param isBroadcast whether it gets only the calls that the others leave, and at least a quarter
 */
record WaitingCall(long mailboxId, long eventId, boolean isBroadcast) {}

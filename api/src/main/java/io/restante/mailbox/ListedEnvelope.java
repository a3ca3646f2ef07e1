package io.restante.mailbox;

import java.time.Instant;

/**
 * A pending envelope in the list of a domain. It has no body.
 *
 * @param mailbox the name of its mailbox
 * @param sender the id of the principal that submitted the envelope
 * @param messageId the id that the sender gave the envelope
 * @param sequence the place of the envelope in its mailbox
 * @param acceptedAt when the envelope was accepted
 * @param expiresAt the end of its time to live, or null if it has none
 * @param lastSeenAt when the receiver of the mailbox was last seen, or null if it never was
 */
public record ListedEnvelope(
    String mailbox,
    String sender,
    String messageId,
    long sequence,
    Instant acceptedAt,
    Instant expiresAt,
    Instant lastSeenAt) {}

package io.restante.mailbox.service;

/**
 * The message that a forward has made from an envelope.
 *
 * @param sender the sender of the envelope, for whose share the message counts
 * @param bytes the size that counts for the quota of the queue
 */
public record ForwardedMessage(
    long mailboxId, long queueId, String sender, String messageId, int bytes) {}

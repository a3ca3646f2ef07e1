package io.restante.queue;

import java.time.Instant;
import java.util.List;

/**
 * The result of {@link Queues#enqueue}.
 *
 * @param messageId the id of the message
 * @param state {@link MessageState#READY}, or {@link MessageState#SCHEDULED} if the message may
 *     only be delivered later. For a duplicate, the current state of the stored message
 * @param enqueuedAt the time at which the server accepted the message
 * @param duplicate true if an earlier call has stored the message
 * @param replaced the ids of the messages that this one has replaced. Empty for a duplicate
 */
public record EnqueueReceipt(
    String messageId,
    MessageState state,
    Instant enqueuedAt,
    boolean duplicate,
    List<String> replaced) {}

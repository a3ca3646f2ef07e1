package io.restante.mailbox;

import java.time.Instant;

/**
 * The JSON message that the queue of {@link Submission#reportTo} gets for an envelope.
 *
 * @param mailbox the name of the mailbox, which is in the domain of the queue
 * @param messageId the id that the sender gave the envelope
 * @param outcome how the envelope left the mailbox
 * @param reason the reason of a discard, or null for another outcome
 * @param time the time of the outcome
 */
public record OutcomeReport(
    String mailbox,
    String messageId,
    EnvelopeOutcome outcome,
    DiscardReason reason,
    Instant time) {}

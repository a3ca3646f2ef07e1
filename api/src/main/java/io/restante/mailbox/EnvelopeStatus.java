package io.restante.mailbox;

import java.time.Instant;

/**
 * What became of an envelope.
 *
 * <p>If the time to live of an envelope with {@link Submission#reportTo} has just passed, it is
 * {@link EnvelopeState#FINALIZED}, but has no outcome until the server has removed it. An
 * acknowledgement that began in time can still commit.
 *
 * @param sender the id of the principal that submitted the envelope
 * @param messageId the id that the sender gave the envelope
 * @param state whether the envelope still waits
 * @param acceptedAt when the envelope was accepted
 * @param expiresAt the end of its time to live, or null if it has none
 * @param finalizedAt when it left the mailbox, or null. It is the time of its {@link OutcomeReport}
 * @param outcomeVisible whether it was submitted while its mailbox had {@link
 *     Acknowledgements#OUTCOME}
 * @param outcome how it left the mailbox, or null. Always null without {@code outcomeVisible}
 * @param reason the reason if the outcome is {@link EnvelopeOutcome#DISCARDED}, or else null
 */
public record EnvelopeStatus(
    String sender,
    String messageId,
    EnvelopeState state,
    Instant acceptedAt,
    Instant expiresAt,
    Instant finalizedAt,
    boolean outcomeVisible,
    EnvelopeOutcome outcome,
    DiscardReason reason) {}

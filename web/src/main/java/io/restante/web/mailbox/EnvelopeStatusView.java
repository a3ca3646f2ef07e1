package io.restante.web.mailbox;

import io.restante.mailbox.DiscardReason;
import io.restante.mailbox.EnvelopeOutcome;
import io.restante.mailbox.EnvelopeState;
import io.restante.mailbox.EnvelopeStatus;
import java.time.Instant;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** What became of an envelope. */
@Schema(name = "EnvelopeStatus")
public record EnvelopeStatusView(
    String sender,
    String messageId,
    EnvelopeState state,
    Instant acceptedAt,
    Instant expiresAt,
    Instant finalizedAt,
    boolean outcomeVisible,
    EnvelopeOutcome outcome,
    DiscardReason reason) {
  static EnvelopeStatusView of(EnvelopeStatus status) {
    return new EnvelopeStatusView(
        status.sender(),
        status.messageId(),
        status.state(),
        status.acceptedAt(),
        status.expiresAt(),
        status.finalizedAt(),
        status.outcomeVisible(),
        status.outcome(),
        status.reason());
  }
}

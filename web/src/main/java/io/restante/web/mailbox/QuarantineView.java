package io.restante.web.mailbox;

import io.restante.mailbox.administration.QuarantinePage;
import io.restante.mailbox.store.QuarantinedEnvelope;
import java.time.Instant;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * A quarantined envelope.
 *
 * @param bodyBytes the size of the body as it was submitted
 * @param encryptionKey the id of the key by which the body was encrypted; absent if it is not
 *     encrypted
 */
@Schema(name = "QuarantinedEnvelope")
public record QuarantineView(
    long sequence,
    String sender,
    String messageId,
    Instant acceptedAt,
    Instant expiresAt,
    int bodyBytes,
    Long encryptionKey,
    Instant quarantinedAt) {
  static QuarantineView of(QuarantinedEnvelope envelope) {
    return new QuarantineView(
        envelope.sequence(),
        envelope.sender(),
        envelope.messageId(),
        envelope.acceptedAt(),
        envelope.expiresAt(),
        envelope.bodyBytes(),
        envelope.encryptionKey(),
        envelope.quarantinedAt());
  }

  /** A page of quarantined envelopes. {@code nextCursor} is present on the last page, too. */
  @Schema(name = "QuarantinePage")
  public record Page(List<QuarantineView> envelopes, String nextCursor, boolean hasMore) {
    static Page of(QuarantinePage page, String nextCursor) {
      return new Page(
          page.envelopes().stream().map(QuarantineView::of).toList(), nextCursor, page.hasMore());
    }
  }
}

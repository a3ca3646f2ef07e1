package io.restante.web.mailbox;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.restante.mailbox.EnvelopeKind;
import io.restante.mailbox.EnvelopePage;
import io.restante.mailbox.PendingEnvelope;
import io.restante.mailbox.administration.EnvelopeInspection;
import io.restante.mailbox.store.EnvelopeHead;
import java.time.Instant;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** An envelope: with its body for a receiver, or with its size and state for a manager. */
@Schema(name = "Envelope")
public record EnvelopeView(
    String sender,
    String messageId,
    long sequence,
    EnvelopeKind kind,
    Instant acceptedAt,
    Instant expiresAt,
    int protocolVersion,
    String contentType,
    @Schema(type = SchemaType.STRING, implementation = String.class, format = "byte") byte[] body,
    Integer bodyBytes,
    Boolean damaged,
    Boolean outcomeVisible) {
  static EnvelopeView of(PendingEnvelope envelope) {
    return new EnvelopeView(
        envelope.sender(),
        envelope.messageId(),
        envelope.sequence(),
        envelope.kind(),
        envelope.acceptedAt(),
        envelope.expiresAt(),
        envelope.protocolVersion(),
        envelope.contentType(),
        envelope.body(),
        null,
        null,
        envelope.outcomeVisible() ? true : null);
  }

  private static EnvelopeView of(EnvelopeInspection.InspectedEnvelope envelope) {
    EnvelopeHead head = envelope.head();
    return new EnvelopeView(
        head.sender(),
        head.messageId(),
        head.sequence(),
        head.kind(),
        head.acceptedAt(),
        head.expiresAt(),
        head.protocolVersion(),
        head.contentType(),
        null,
        head.bodyBytes(),
        envelope.damaged(),
        null);
  }

  /**
   * A page of envelopes. {@code nextCursor} is present on the last page, too, to continue when more
   * envelopes have arrived.
   */
  @Schema(name = "EnvelopePage")
  public record Page(
      List<EnvelopeView> envelopes,
      String nextCursor,
      boolean hasMore,
      @JsonInclude(JsonInclude.Include.ALWAYS) @Schema(nullable = true) Long nextAfterSequence,
      Boolean beyondEnd) {
    static Page of(EnvelopePage page, String nextCursor) {
      return new Page(
          page.envelopes().stream().map(EnvelopeView::of).toList(),
          nextCursor,
          page.hasMore(),
          page.nextAfterSequence(),
          page.beyondEnd() ? true : null);
    }

    static Page of(EnvelopeInspection.Page page, String nextCursor) {
      return new Page(
          page.envelopes().stream().map(EnvelopeView::of).toList(),
          nextCursor,
          page.hasMore(),
          page.hasMore() ? Long.valueOf(page.position()) : null,
          page.beyondEnd() ? true : null);
    }
  }

  /** The envelopes of a drain. */
  @Schema(name = "DrainedEnvelopes")
  public record Drained(List<EnvelopeView> envelopes) {
    static Drained of(List<PendingEnvelope> envelopes) {
      return new Drained(envelopes.stream().map(EnvelopeView::of).toList());
    }
  }

  /** The number of pending envelopes. */
  @Schema(name = "EnvelopeCount")
  public record Count(long count) {}
}

package io.restante.web.mailbox;

import io.restante.mailbox.DiscardReason;
import io.restante.mailbox.administration.SenderDiscard;
import io.restante.mailbox.administration.SenderList;
import io.restante.platform.precondition.Precondition;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The pending envelopes of one sender in a mailbox. */
@Schema(name = "Sender")
public record SenderView(
    String sender,
    String name,
    long pendingCount,
    long pendingBytes,
    Instant oldestAcceptedAt,
    long lastSequence) {

  private static SenderView of(SenderList.Sender sender) {
    return new SenderView(
        sender.id(),
        sender.name(),
        sender.taken().envelopes(),
        sender.taken().bytes(),
        sender.oldestAcceptedAt(),
        sender.lastSequence());
  }

  /** A page of senders. */
  @Schema(name = "SenderPage")
  public record Page(List<SenderView> senders, long total, boolean hasMore, String nextCursor) {
    static Page of(SenderList.Page page) {
      return new Page(
          page.senders().stream().map(SenderView::of).toList(),
          page.total(),
          page.nextCursor() != null,
          page.nextCursor());
    }
  }

  /** The envelopes that an administrator discards. */
  @Schema(name = "SenderDiscardRequest")
  public record DiscardRequest(
      String sender, Long throughSequence, Long afterSequence, DiscardReason reason, Long max) {
    SenderDiscard.Selection toSelection(Precondition precondition) {
      return new SenderDiscard.Selection(
          sender,
          Objects.requireNonNullElse(afterSequence, 0L),
          Objects.requireNonNullElse(throughSequence, 0L),
          max,
          precondition);
    }
  }

  /** The result of one batch. */
  @Schema(name = "DiscardedEnvelopes")
  public record Discarded(int discarded, boolean hasMore, Long nextAfterSequence) {
    static Discarded of(SenderDiscard.Batch batch) {
      return new Discarded(batch.discarded(), batch.nextAfter() != null, batch.nextAfter());
    }
  }
}

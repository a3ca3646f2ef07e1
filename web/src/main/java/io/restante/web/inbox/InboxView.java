package io.restante.web.inbox;

import io.restante.inbox.DeadLetterPage;
import io.restante.inbox.InboxMessage;
import io.restante.inbox.InboxPurgeReport;
import io.restante.inbox.InboxRecord;
import io.restante.inbox.MessageId;
import io.restante.inbox.OpenMessagePage;
import java.time.Instant;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * The inbox record of a message, without its payload.
 *
 * @param state OPEN, COMPLETED or DEAD
 * @param attempts the number of recorded failures
 * @param lastError the classes of the last failure, and its messages if the caller may read them
 */
@Schema(name = "InboxMessage")
public record InboxView(
    String messageId,
    String type,
    int version,
    String conversationId,
    String correlationId,
    String causationId,
    @Schema(enumeration = {"OPEN", "COMPLETED", "DEAD"}) String state,
    Instant receivedAt,
    Instant updatedAt,
    Instant completedAt,
    Instant deadAt,
    int attempts,
    String lastError) {
  static InboxView of(InboxRecord found) {
    InboxMessage message = found.message();
    return new InboxView(
        message.id().value(),
        message.type(),
        message.version(),
        message.conversationId(),
        message.correlationId(),
        message.causationId(),
        state(found),
        found.receivedAt(),
        found.updatedAt(),
        found.completedAt(),
        found.deadAt(),
        found.attempts(),
        found.lastError());
  }

  private static String state(InboxRecord found) {
    if (found.completedAt() != null) {
      return "COMPLETED";
    }
    return found.deadAt() == null ? "OPEN" : "DEAD";
  }

  /** A page of messages. {@code nextCursor} is absent only if the first page is empty. */
  @Schema(name = "InboxPage")
  public record Page(List<InboxView> messages, String nextCursor, boolean hasMore) {
    static Page of(DeadLetterPage page, String nextCursor) {
      return new Page(
          page.records().stream().map(InboxView::of).toList(), nextCursor, page.hasMore());
    }

    static Page of(OpenMessagePage page, String nextCursor) {
      return new Page(
          page.records().stream().map(InboxView::of).toList(), nextCursor, page.hasMore());
    }
  }

  /** The ids of the request that were dead, in ascending order. */
  @Schema(name = "ChangedInboxMessages")
  public record Changed(List<String> ids) {
    static Changed of(List<MessageId> changed) {
      return new Changed(changed.stream().map(MessageId::value).toList());
    }
  }

  /**
   * The number of deleted records of each kind. If a number is the limit, there may be more
   * records.
   */
  @Schema(name = "InboxPurgeResult")
  public record Purged(int completed, int abandoned, int incomplete, int dead) {
    static Purged of(InboxPurgeReport report) {
      return new Purged(report.completed(), report.abandoned(), report.incomplete(), report.dead());
    }
  }
}

package io.restante.web.queue.administration;

import io.restante.engine.pipeline.RequestDecision;
import io.restante.queue.MessageState;
import io.restante.queue.administration.MessageAdministration.Content;
import io.restante.queue.administration.MessageAdministration.ContentPage;
import io.restante.queue.administration.MessagePage;
import io.restante.queue.message.MessageDetails;
import io.restante.web.error.ContentError;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * A dead letter.
 *
 * @param reason the reason that the consumer gave for the last failure, or STORAGE_DAMAGED; absent
 *     if there is none
 * @param firstSeen the time at which the message was sent
 */
@Schema(name = "DeadLetter")
public record DeadLetterView(
    String messageId,
    long stateVersion,
    int generation,
    String reason,
    String detail,
    int attempts,
    int bytes,
    String orderingKey,
    Integer priority,
    String fairnessKey,
    Instant firstSeen,
    Instant expiresAt,
    Boolean pending,
    MessageView.Payload content,
    ContentError contentError) {
  private static DeadLetterView of(MessageDetails message, RequestDecision<Content> content) {
    return new DeadLetterView(
        message.messageId(),
        message.stateVersion(),
        message.generation(),
        message.reason(),
        message.detail(),
        message.attempts(),
        message.bytes(),
        message.orderingKey(),
        message.subqueue().priorityUnlessPlain(),
        message.subqueue().fairnessKey(),
        message.enqueuedAt(),
        message.expiresAt(),
        message.state() == MessageState.PENDING_DEAD_LETTER ? true : null,
        content == null || content.result() == null
            ? null
            : MessageView.Payload.of(content.result()),
        ContentError.of(content));
  }

  /** A page of dead letters. {@code nextCursor} is present on the last page, too. */
  @Schema(name = "DeadLetterPage")
  public record Page(List<DeadLetterView> deadLetters, String nextCursor, boolean hasMore) {
    static Page of(MessagePage page, String nextCursor) {
      return new Page(
          page.messages().stream().map(message -> DeadLetterView.of(message, null)).toList(),
          nextCursor,
          page.hasMore());
    }

    static Page of(ContentPage read, String nextCursor) {
      List<MessageDetails> messages = read.page().messages();
      return new Page(
          IntStream.range(0, messages.size())
              .mapToObj(i -> DeadLetterView.of(messages.get(i), read.contents().get(i)))
              .toList(),
          nextCursor,
          read.page().hasMore());
    }
  }
}

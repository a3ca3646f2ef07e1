package io.restante.web.queue.administration;

import io.restante.queue.MessageState;
import io.restante.queue.VerifiedSender;
import io.restante.queue.administration.MessageAdministration;
import io.restante.queue.administration.MessagePage;
import io.restante.queue.message.LeaseObstacle;
import io.restante.queue.message.MessageDetails;
import io.restante.web.json.ProtectedParts;
import io.restante.web.json.RawJson;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * A message without its body, for administrators.
 *
 * @param neededBytes the smallest {@code maxBytes} of a receive that gets the message, if it is
 *     ready
 * @param notDeliverable why the message is not delivered; absent if it is the next one, and in
 *     lists without {@code explain}
 */
@Schema(name = "Message")
public record MessageView(
    String messageId,
    MessageState state,
    long stateVersion,
    int generation,
    int attempts,
    int bytes,
    String orderingKey,
    Integer priority,
    String fairnessKey,
    String replaceKey,
    Instant enqueuedAt,
    Instant notBefore,
    Instant expiresAt,
    Instant leaseUntil,
    String holder,
    String reason,
    String detail,
    Instant finishedAt,
    Integer neededBytes,
    NotDeliverable notDeliverable) {
  public static MessageView of(MessageDetails message) {
    return new MessageView(
        message.messageId(),
        message.state(),
        message.stateVersion(),
        message.generation(),
        message.attempts(),
        message.bytes(),
        message.orderingKey(),
        message.subqueue().priorityUnlessPlain(),
        message.subqueue().fairnessKey(),
        message.replaceKey(),
        message.enqueuedAt(),
        message.notBefore(),
        message.expiresAt(),
        message.leaseUntil(),
        message.holder(),
        message.reason(),
        message.detail(),
        message.finishedAt(),
        message.state() == MessageState.READY ? (Integer) message.bytes() : null,
        message.obstacle() == null ? null : NotDeliverable.of(message.obstacle()));
  }

  /**
   * The reason why a message is not delivered.
   *
   * @param until the time at which the reason ends
   * @param head the message with the same ordering key that comes first
   * @param limit the field of the policy whose limit is reached
   */
  public record NotDeliverable(
      LeaseObstacle.Obstacle why, Instant until, String head, String limit) {
    private static NotDeliverable of(LeaseObstacle obstacle) {
      return new NotDeliverable(
          obstacle.why(), obstacle.until(), obstacle.head(), obstacle.limit());
    }
  }

  /** The content of a message. */
  @Schema(name = "MessagePayload")
  public record Payload(
      Map<String, String> headers,
      @Schema(implementation = Object.class) RawJson payload,
      String contentType,
      ProtectedParts redacted,
      String verifiedSender,
      String verifiedDevice) {
    static Payload of(MessageAdministration.Content content) {
      VerifiedSender sender = content.body().verifiedSender();
      return new Payload(
          content.body().allHeaders(),
          new RawJson(content.body().payload()),
          content.body().contentType(),
          ProtectedParts.of(content.redacted()),
          sender == null ? null : sender.principalId(),
          sender == null ? null : sender.device());
    }
  }

  /** A page of messages. {@code nextCursor} is present on the last page, too. */
  @Schema(name = "MessagePage")
  public record Page(List<MessageView> messages, String nextCursor, boolean hasMore) {
    static Page of(MessagePage page, String nextCursor) {
      return new Page(
          page.messages().stream().map(MessageView::of).toList(), nextCursor, page.hasMore());
    }
  }
}

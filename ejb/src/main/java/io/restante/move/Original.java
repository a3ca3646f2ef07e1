package io.restante.move;

import com.github.f4b6a3.uuid.UuidCreator;
import io.restante.body.AmqpBodies;
import io.restante.body.MessageBody;
import io.restante.identifier.Headers;
import io.restante.queue.MessageOrigin;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import io.restante.queue.Subqueue;
import io.restante.queue.message.QueueMessage;
import io.restante.queue.route.Routes;
import io.restante.topic.GroupAddress;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * A dead letter with its content.
 *
 * @param key its ordering key, or null
 */
record Original(
    String id, MessageBody content, String key, Subqueue subqueue, int hops, Cause cause) {
  private static final String PREFIX = "moved-";

  /** A forward or a redrive to another queue keeps the id, or its end. So the mark stays, too. */
  private static final Pattern OF_A_COPY = Pattern.compile(".*" + PREFIX + "[0-9a-f-]{36}");

  /**
   * Why a message or an event was parked. Each component may be null.
   *
   * @param detail the free text of the nack
   * @param expiredAt when its expiry has parked it
   */
  record Cause(String reason, String detail, Instant expiredAt) {}

  /** Returns true if a route has moved this message before. */
  static boolean isCopy(QueueMessage message) {
    return message.hops() > 0 && OF_A_COPY.matcher(message.messageId()).matches();
  }

  /** Returns the message for the target. */
  OutgoingMessage copy(Routes.Source from, QueueAddress to) {
    String newId = PREFIX + UuidCreator.getTimeOrderedEpochFast();
    MessageBody body = AmqpBodies.moved(content, newId, headers(from));
    return OutgoingMessage.builder(to, newId, body.payload())
        .headers(body.headers())
        .contentType(body.contentType())
        .amqp(body.amqp())
        .orderingKey(key)
        .subqueue(subqueue)
        .origin(new MessageOrigin(newId, Math.min(hops + 1, MessageOrigin.MAX_HOPS)))
        .build();
  }

  private Map<String, Object> headers(Routes.Source from) {
    Map<String, Object> headers = new LinkedHashMap<>();
    headers.put("restanteSource", from.address().resource());
    headers.put("restanteReason", Objects.requireNonNullElse(cause.reason(), "FAILED"));
    headers.put("restanteSourceId", id);
    // The detail may quote protected parts.
    boolean showsDetail =
        from.protection().isEmpty() && Headers.isValid("restanteDetail", cause.detail());
    headers.put("restanteDetail", showsDetail ? cause.detail() : null);
    // These are the names that the Artemis in WildFly has.
    if (from.address() instanceof GroupAddress group) {
      headers.put("_AMQ_ORIG_ADDRESS", "jms.topic." + group.topic().topic());
      headers.put("_AMQ_ORIG_QUEUE", group.group());
    } else {
      String queue = "jms.queue." + ((QueueAddress) from.address()).queue();
      headers.put("_AMQ_ORIG_ADDRESS", queue);
      headers.put("_AMQ_ORIG_QUEUE", queue);
    }
    headers.put(
        "_AMQ_ACTUAL_EXPIRY", cause.expiredAt() == null ? null : cause.expiredAt().toEpochMilli());
    return headers;
  }
}

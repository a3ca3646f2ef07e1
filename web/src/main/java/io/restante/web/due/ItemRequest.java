package io.restante.web.due;

import io.restante.content.Base64Text;
import io.restante.due.SendItem;
import io.restante.error.ValidationFailedException;
import io.restante.mailbox.Submission;
import io.restante.queue.Subqueue;
import io.restante.topic.EventDetails;
import io.restante.web.json.RawJson;
import io.restante.web.mailbox.SubmitRequest;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * An item to send later: a message ({@code queue}), an envelope ({@code mailbox}) or an event
 * ({@code topic}). It has the fields of its batch route, without ids and points in time.
 */
@Schema(name = "ItemToSend")
public record ItemRequest(
    String queue,
    String mailbox,
    String topic,
    @Schema(implementation = Object.class) RawJson payload,
    Map<String, String> headers,
    String orderingKey,
    Integer priority,
    String fairnessKey,
    String body,
    Integer protocolVersion,
    String contentType,
    Long ttlSeconds,
    String acknowledgeTo,
    Boolean wake,
    String type,
    String key,
    Integer schemaVersion,
    String correlationId,
    String causationId) {
  public ItemRequest {
    payload = RawJson.withStandardBase64(contentType, payload);
    body = body == null ? null : Base64Text.standard(body);
  }

  /**
   * Returns the item of a request, or null for null.
   *
   * @param field the place in the request, for errors
   */
  public static SendItem toItem(String field, ItemRequest request) {
    return request == null ? null : request.convert(field);
  }

  /** Returns a stored item in the form of its request. */
  public static ItemRequest of(SendItem item) {
    if (item instanceof SendItem.ToQueue m) {
      Subqueue lane = m.subqueue();
      return new ItemRequest(
          m.queue(),
          null,
          null,
          new RawJson(m.payload()),
          m.headers(),
          m.orderingKey(),
          lane.priorityUnlessPlain(),
          lane.fairnessKey(),
          null,
          null,
          m.contentType(),
          null,
          null,
          null,
          null,
          null,
          null,
          null,
          null);
    }
    if (item instanceof SendItem.ToTopic e) {
      EventDetails details = e.details();
      return new ItemRequest(
          null,
          null,
          e.topic(),
          new RawJson(e.payload()),
          e.headers(),
          null,
          null,
          null,
          null,
          null,
          e.contentType(),
          null,
          null,
          null,
          e.type(),
          e.key(),
          details.schemaVersion(),
          details.correlationId(),
          details.causationId());
    }
    SendItem.ToMailbox e = (SendItem.ToMailbox) item;
    return new ItemRequest(
        null,
        e.mailbox(),
        null,
        null,
        null,
        null,
        null,
        null,
        Base64.getEncoder().encodeToString(e.body()),
        e.protocolVersion(),
        e.contentType(),
        e.ttlSeconds(),
        e.acknowledgeTo(),
        e.wake(),
        null,
        null,
        null,
        null,
        null);
  }

  private SendItem convert(String field) {
    boolean ofMessage = any(queue, orderingKey, priority, fairnessKey);
    boolean ofEnvelope = any(mailbox, body, protocolVersion, ttlSeconds, acknowledgeTo, wake);
    boolean ofEvent = any(topic, type, key, schemaVersion, correlationId, causationId);
    String json = payload == null ? null : payload.text();
    if (queue != null && !ofEnvelope && !ofEvent) {
      return new SendItem.ToQueue(
          queue, json, headers, orderingKey, contentType, Subqueue.of(priority, fairnessKey));
    }
    if (topic != null && !ofMessage && !ofEnvelope) {
      return new SendItem.ToTopic(
          topic,
          type,
          key,
          json,
          headers,
          new EventDetails(
              Objects.requireNonNullElse(schemaVersion, 1), null, correlationId, causationId),
          contentType);
    }
    if (mailbox != null && !ofMessage && !ofEvent && !any(payload, headers)) {
      return new SendItem.ToMailbox(
          mailbox,
          SubmitRequest.decode(body),
          Objects.requireNonNullElse(protocolVersion, Submission.DEFAULT_PROTOCOL_VERSION),
          contentType,
          ttlSeconds,
          acknowledgeTo,
          wake);
    }
    throw new ValidationFailedException(
        field, "must name one queue, mailbox or topic, and have only fields for this kind");
  }

  private static boolean any(Object... fields) {
    return Stream.of(fields).anyMatch(Objects::nonNull);
  }
}

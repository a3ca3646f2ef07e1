package io.restante.topic;

import io.restante.content.AmqpForm;
import io.restante.content.Payloads;
import io.restante.error.ValidationFailedException;
import io.restante.identifier.Headers;
import io.restante.identifier.Ids;
import java.util.Map;
import java.util.Objects;

/**
 * An event to publish.
 *
 * @param topic the topic
 * @param eventId the id of the event, an identifier. The topic stores one event for each id
 * @param type the type of the event, an identifier such as {@code order.placed}
 * @param key an identifier of what the event is about, or null
 * @param payload a JSON value, as text. It is stored encrypted, as are headers and details
 * @param headers up to 32 headers, or null for none. Names are identifiers, and values have up to
 *     1,024 characters. The topic's {@code filterHeaders} are also stored unencrypted
 * @param details further facts about the event
 * @param expected the state of the topic that the producer expects
 * @param originalForm null, unless the REST API publishes a CloudEvent. Then it has what payload
 *     and headers lack to restore the CloudEvent. It is no part of the content by which a duplicate
 *     is recognized
 * @param contentType null if the payload is any JSON value. Otherwise a media type: see {@link
 *     Payloads}
 * @param amqp null, unless an AMQP client has sent it
 */
public record OutgoingEvent(
    TopicAddress topic,
    String eventId,
    String type,
    String key,
    String payload,
    Map<String, String> headers,
    EventDetails details,
    Expected expected,
    String originalForm,
    String contentType,
    AmqpForm amqp) {

  /**
   * The state of a topic that a producer expects. If it is another one, the event is refused.
   *
   * @param keyPosition the position of the last retained event with the same key, 0 if there is
   *     none; or null for any
   * @param generation the generation of the topic, or null for any
   */
  public record Expected(Long keyPosition, Long generation) {
    /** Expects nothing. */
    public static final Expected ANYTHING = new Expected(null, null);

    /**
     * @throws ValidationFailedException if a number is negative
     */
    public Expected {
      if (keyPosition != null && keyPosition < 0) {
        throw new ValidationFailedException("expectedKeyPosition", "must be at least 0");
      }
      if (generation != null && generation < 1) {
        throw new ValidationFailedException("expectedGeneration", "must be at least 1");
      }
    }
  }

  /**
   * @throws ValidationFailedException if a field is absent or out of bounds
   */
  public OutgoingEvent {
    Objects.requireNonNull(topic);
    Ids.require("eventId", eventId);
    Ids.require("type", type);
    if (key != null) {
      Ids.require("key", key);
    }
    if (payload == null) {
      throw new ValidationFailedException("payload", "is required");
    }
    contentType = Payloads.requireType(contentType);
    headers = Headers.require(headers);
    Objects.requireNonNull(details);
    if (expected.keyPosition() != null && key == null) {
      throw new ValidationFailedException("expectedKeyPosition", "needs a key");
    }
  }

  /**
   * Returns an event without headers and details, which expects nothing.
   *
   * @param topic the topic
   * @param eventId the id of the event
   * @param type the type of the event
   * @param key an identifier of what the event is about, or null
   * @param payload a JSON value, as text
   */
  public static OutgoingEvent of(
      TopicAddress topic, String eventId, String type, String key, String payload) {
    return new OutgoingEvent(
        topic,
        eventId,
        type,
        key,
        payload,
        Map.of(),
        EventDetails.NONE,
        Expected.ANYTHING,
        null,
        null,
        null);
  }

  /** Returns this event with other headers. */
  public OutgoingEvent withHeaders(Map<String, String> headers) {
    return new OutgoingEvent(
        topic, eventId, type, key, payload, headers, details, expected, null, contentType, null);
  }

  /**
   * Returns this event with a content type. {@link Payloads#ofText} and {@link Payloads#ofBytes}
   * return the payload for this type.
   */
  public OutgoingEvent withContentType(String contentType) {
    return new OutgoingEvent(
        topic, eventId, type, key, payload, headers, details, expected, null, contentType, null);
  }
}

package io.restante.topic;

import io.restante.access.Protection;
import io.restante.content.AmqpForm;
import io.restante.content.Payloads;
import java.time.Instant;
import java.util.Map;

/**
 * An event of a topic.
 *
 * @param position the position in the topic. Positions rise in the order of commits
 * @param sequence the number of the transaction that published the event. It rises in all topics of
 *     the installation: if one publish was answered before another one began, it has the lower
 *     number
 * @param eventId the id that the producer gave the event
 * @param type the type of the event
 * @param key what the event is about, or null
 * @param payload the JSON value as it was published
 * @param headers the headers as they were published
 * @param details further facts about the event
 * @param publishedAt when the event was published. It never decreases from one position to the next
 * @param originalForm see {@link OutgoingEvent#originalForm()}. Always null in the Java client
 * @param redacted the parts that were left out if they were there, because the caller lacks {@code
 *     protected:read}. Null if the content is complete
 * @param contentType null if the payload is any JSON value. Otherwise a media type: see {@link
 *     Payloads}
 * @param amqp null, unless an AMQP client has sent it
 */
public record PublishedEvent(
    long position,
    long sequence,
    String eventId,
    String type,
    String key,
    String payload,
    Map<String, String> headers,
    EventDetails details,
    Instant publishedAt,
    String originalForm,
    Protection redacted,
    String contentType,
    AmqpForm amqp) {

  /** Returns the content as text: the JSON, the text, or the bytes read as UTF-8. */
  public String text() {
    return Payloads.text(contentType, payload);
  }

  /** Returns the content as bytes. JSON and text are in UTF-8. */
  public byte[] bytes() {
    return Payloads.bytes(contentType, payload);
  }
}

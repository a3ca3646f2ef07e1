package io.restante.topic.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.restante.body.EncryptedBody;
import io.restante.body.MessageBody;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.keys.KeyedDigest;
import io.restante.keys.Keys;
import io.restante.topic.EventDetails;
import io.restante.topic.OutgoingEvent;
import io.restante.topic.PublishedEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;

/**
 * The encryption of events, and the hashes by which repeated events are recognized. An event is
 * encrypted for its topic and its id. No method takes a lock or a connection.
 */
@ApplicationScoped
public class EventEncryption {
  private static final String SEPARATOR = "\n";

  private Keys keys;

  /** For the container. */
  protected EventEncryption() {}

  @Inject
  EventEncryption(Keys keys) {
    this.keys = keys;
  }

  /**
   * An event without its content, and the content as it is stored.
   *
   * @param bytes the size of payload and headers, as limits count it
   */
  public record Encrypted(int bytes, KeyedDigest digest, EncryptedBody body) {}

  public Encrypted encrypt(long topicId, OutgoingEvent event) {
    MessageBody body = new MessageBody(event.payload(), event.headers());
    byte[] message = body.bytes();
    byte[] content = content(event.details(), message);
    byte[] compared =
        body.withoutTrace().map(rest -> content(event.details(), rest.bytes())).orElse(content);
    String key = event.key() == null ? "" : event.key();
    return new Encrypted(
        message.length,
        keys.shortDigest(
            Keys.purpose("event " + topicId + ' ', event.eventId(), event.type(), key), compared),
        EncryptedBody.encrypt(keys, content, purpose(topicId, event.eventId())));
  }

  /**
   * Returns an event with its content.
   *
   * @param body null if it does not exist
   * @throws RestanteException STORAGE_DAMAGED if the content is missing or damaged
   * @throws io.restante.keys.MissingKeyException if this node lacks its key
   */
  public PublishedEvent decrypt(StoredEvent event, EncryptedBody body) {
    byte[] content =
        Optional.ofNullable(body)
            .flatMap(found -> found.decrypt(keys, purpose(event.topicId(), event.eventId())))
            .orElseThrow(
                () ->
                    new RestanteException(
                        ErrorCode.STORAGE_DAMAGED,
                        "The event at position " + event.position() + " cannot be decrypted."));
    int details = ByteBuffer.wrap(content).getShort();
    int start = Short.BYTES + details;
    MessageBody message = MessageBody.ofBytes(Arrays.copyOfRange(content, start, content.length));
    return new PublishedEvent(
        event.position(),
        event.sequence(),
        event.eventId(),
        event.type(),
        event.key(),
        message.payload(),
        message.headers(),
        details(new String(content, Short.BYTES, details, UTF_8)),
        event.totals().publishedAt());
  }

  /** Returns the content encrypted with the current key, or nothing if it is damaged. */
  Optional<EncryptedBody> encryptAgain(long topicId, String eventId, EncryptedBody body) {
    String purpose = purpose(topicId, eventId);
    return body.decrypt(keys, purpose)
        .map(content -> EncryptedBody.encrypt(keys, content, purpose));
  }

  private static byte[] content(EventDetails details, byte[] message) {
    byte[] first = text(details).getBytes(UTF_8);
    return ByteBuffer.allocate(Short.BYTES + first.length + message.length)
        .putShort((short) first.length)
        .put(first)
        .put(message)
        .array();
  }

  /** Returns the details as text. No identifier contains the separator. */
  private static String text(EventDetails details) {
    return details.equals(EventDetails.NONE)
        ? ""
        : String.join(
            SEPARATOR,
            Integer.toString(details.schemaVersion()),
            details.occurredAt() == null ? "" : details.occurredAt().toString(),
            details.correlationId() == null ? "" : details.correlationId(),
            details.causationId() == null ? "" : details.causationId());
  }

  private static EventDetails details(String text) {
    if (text.isEmpty()) {
      return EventDetails.NONE;
    }
    String[] parts = text.split(SEPARATOR, -1);
    return new EventDetails(
        Integer.parseInt(parts[0]),
        parts[1].isEmpty() ? null : Instant.parse(parts[1]),
        parts[2].isEmpty() ? null : parts[2],
        parts[3].isEmpty() ? null : parts[3]);
  }

  private static String purpose(long topicId, String eventId) {
    return "event " + topicId + " " + eventId;
  }
}

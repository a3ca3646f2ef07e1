package io.restante.topic.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.restante.engine.body.EncryptedBody;
import io.restante.engine.body.InternalAnnotations;
import io.restante.engine.body.MessageHead;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.keys.KeyRing;
import io.restante.platform.keys.KeyedDigest;
import io.restante.queue.QueuePolicy;
import io.restante.topic.OutgoingEvent;
import io.restante.topic.PublishedEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The encryption of events, and the hashes by which repeated events are recognized. An event is
 * encrypted for its topic and its id. No method takes a lock or a connection.
 */
@ApplicationScoped
public class EventEncryption {

  private KeyRing keys;

  /** For the container. */
  protected EventEncryption() {}

  @Inject
  EventEncryption(KeyRing keys) {
    this.keys = keys;
  }

  /**
   * An event without its content, and the content as it is stored.
   *
   * @param bytes the size of payload and headers, as limits count it. If the original form is
   *     larger, it is its size. If both together exceed the greatest limit, it is their sum,
   *     because one row has both
   */
  public record Encrypted(int bytes, KeyedDigest digest, EncryptedBody body) {}

  public Encrypted encrypt(long topicId, OutgoingEvent event) {
    EventContent content = EventContent.of(event);
    byte[] message = content.message().bytes();
    byte[] bytes = content.bytes(message);
    int form = event.originalForm() == null ? 0 : event.originalForm().getBytes(UTF_8).length;
    return new Encrypted(
        form > 0 && bytes.length > QueuePolicy.LARGEST_PAYLOAD_LIMIT
            ? bytes.length
            : Math.max(InternalAnnotations.sizeWithout(message), form),
        keys.shortDigest(
            KeyRing.purpose(
                "event " + topicId + ' ',
                event.eventId(),
                event.type(),
                event.key() == null ? "" : event.key()),
            content.compared().orElse(bytes)),
        EncryptedBody.encrypt(keys, bytes, purpose(topicId, event.eventId())));
  }

  /**
   * Returns true if two contents of an event are equal as JSON. Returns false if this node cannot
   * decrypt one of them.
   */
  public boolean isEquivalent(StoredEvent event, EncryptedBody stored, EncryptedBody repeated) {
    List<EventContent> both =
        Stream.of(stored, repeated)
            .flatMap(
                body ->
                    keys.decrypt(body.bytes(), purpose(event.topicId(), event.eventId())).stream())
            .map(EventContent::ofBytes)
            .toList();
    return both.size() == 2
        && both.get(0).details().equals(both.get(1).details())
        && both.get(0).message().isEquivalent(both.get(1).message());
  }

  /**
   * Returns an event with its content.
   *
   * @param body null if it does not exist
   * @throws RestanteException STORAGE_DAMAGED if the content is missing or damaged
   * @throws io.restante.platform.keys.MissingKeyException if this node lacks its key
   */
  public PublishedEvent decrypt(StoredEvent event, EncryptedBody body) {
    EventContent content =
        Optional.ofNullable(body)
            .flatMap(found -> found.decrypt(keys, purpose(event.topicId(), event.eventId())))
            .map(EventContent::ofBytes)
            .orElseThrow(
                () ->
                    new RestanteException(
                        ErrorCode.STORAGE_DAMAGED,
                        "The event at position " + event.position() + " cannot be decrypted."));
    return new PublishedEvent(
        event.position(),
        event.sequence(),
        event.eventId(),
        event.type(),
        event.key(),
        content.message().payload(),
        content.message().allHeaders(),
        content.details(),
        event.totals().publishedAt(),
        content.originalForm(),
        null,
        content.message().contentType(),
        content.message().amqp());
  }

  /**
   * Returns the head of an event, or nothing if its content is missing or damaged.
   *
   * @throws io.restante.platform.keys.MissingKeyException if this node lacks its key
   */
  Optional<MessageHead> head(StoredEvent event, EncryptedBody body) {
    return Optional.ofNullable(body)
        .flatMap(found -> found.decrypt(keys, purpose(event.topicId(), event.eventId())))
        .map(EventContent::headOf);
  }

  /** Returns the content encrypted with the current key, or nothing if it is damaged. */
  Optional<EncryptedBody> encryptAgain(long topicId, String eventId, EncryptedBody body) {
    return encryptFor(eventId, new EventId(topicId, eventId), body);
  }

  /** Returns the content of an event encrypted for another id, or nothing if it is damaged. */
  public Optional<EncryptedBody> encryptFor(String newId, EventId event, EncryptedBody body) {
    return body.decrypt(keys, purpose(event.topicId(), event.text()))
        .map(content -> EncryptedBody.encrypt(keys, content, purpose(event.topicId(), newId)));
  }

  /** Returns the headers of an event that is not stored yet, or none if its content is damaged. */
  public Map<String, String> headers(long topicId, String eventId, EncryptedBody body) {
    return body.decrypt(keys, purpose(topicId, eventId))
        .map(clear -> EventContent.ofBytes(clear).message().allHeaders())
        .orElse(Map.of());
  }

  /** Returns the text for which the content of an event is encrypted. */
  public static String purpose(long topicId, String eventId) {
    return "event " + topicId + " " + eventId;
  }
}

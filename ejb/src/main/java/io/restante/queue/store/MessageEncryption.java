package io.restante.queue.store;

import io.restante.engine.body.EncryptedBody;
import io.restante.engine.body.MessageBody;
import io.restante.engine.body.MessageHead;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.keys.KeyRing;
import io.restante.platform.keys.KeyedDigest;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.message.MessageSummary;
import io.restante.queue.message.QueueMessage;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;

/**
 * The encryption of bodies, and the hashes by which repeated messages are recognized. Each body is
 * encrypted for its message, so it cannot be decrypted in another queue or for another message. No
 * method takes a lock or a connection.
 */
@ApplicationScoped
public class MessageEncryption {
  private KeyRing keys;

  /** For the container. */
  protected MessageEncryption() {}

  @Inject
  MessageEncryption(KeyRing keys) {
    this.keys = keys;
  }

  public static MessageBody content(OutgoingMessage message) {
    return new MessageBody(
        message.payload(), message.headers(), message.contentType(), message.amqp());
  }

  /** Returns the encrypted form of {@link MessageBody#bytes}. */
  public EncryptedBody encrypt(long queueId, String messageId, byte[] body) {
    return EncryptedBody.encrypt(keys, body, purpose(queueId, messageId));
  }

  /**
   * Returns the hash of a message. It covers everything but the times and the trace headers, which
   * a retry may compute again. Of a forwarded message, it covers the origin instead of the content.
   *
   * @param body the content, as {@link MessageBody#bytes}
   */
  public KeyedDigest digest(long queueId, String producer, OutgoingMessage message, byte[] body) {
    if (message.origin() != null) {
      return keys.shortDigest(
          KeyRing.purpose(
              "origin " + queueId + ' ', message.messageId(), producer, message.origin().id()),
          new byte[0]);
    }
    byte[] compared = content(message).compared().orElse(body);
    return digest(
        new ProducerMessageId(queueId, message.messageId()),
        producer,
        message.orderingKey(),
        compared);
  }

  /**
   * Returns true if a producer has sent a stored message, and repeats it with a body that is equal
   * as JSON. Returns false if this node cannot decrypt the stored body.
   */
  public boolean isEquivalent(
      QueueMessage message, EncryptedBody stored, String producer, EncryptedBody repeated) {
    ProducerMessageId id = new ProducerMessageId(message.key().queueId(), message.messageId());
    return keys.decrypt(stored.bytes(), purpose(id.queueId(), id.messageId()))
        .map(MessageBody::ofBytes)
        .filter(
            body ->
                digest(id, producer, message.orderingKey(), body.compared().orElseGet(body::bytes))
                    .recognizes(message.contentHash()))
        .flatMap(body -> decrypt(id.queueId(), id.messageId(), repeated).filter(body::isEquivalent))
        .isPresent();
  }

  private KeyedDigest digest(
      ProducerMessageId id, String producer, String orderingKey, byte[] compared) {
    String key = orderingKey == null ? "" : orderingKey;
    return keys.shortDigest(
        KeyRing.purpose("message " + id.queueId() + ' ', id.messageId(), producer, key), compared);
  }

  /**
   * Returns the body, or nothing if it is damaged: it was changed, or it belongs to another
   * message.
   *
   * @throws io.restante.platform.keys.MissingKeyException if this node lacks its key
   */
  public Optional<MessageBody> decrypt(long queueId, String messageId, EncryptedBody encrypted) {
    return encrypted.decrypt(keys, purpose(queueId, messageId)).map(MessageBody::ofBytes);
  }

  /** Returns the head of a message, or nothing if it is damaged or this node lacks its key. */
  public Optional<MessageHead> head(MessageSummary message, EncryptedBody encrypted) {
    return keys.decrypt(encrypted.bytes(), purpose(message.key().queueId(), message.messageId()))
        .map(clear -> MessageHead.ofBytes(clear, 0));
  }

  /**
   * Returns the body of a message.
   *
   * @param encrypted null if it is missing
   * @throws RestanteException STORAGE_DAMAGED, or UNAVAILABLE if this node lacks its key
   */
  public MessageBody require(QueueMessage message, EncryptedBody encrypted) {
    return Optional.ofNullable(encrypted)
        .flatMap(found -> decrypt(message.key().queueId(), message.messageId(), found))
        .orElseThrow(
            () ->
                new RestanteException(
                    ErrorCode.STORAGE_DAMAGED,
                    "The body of the message is damaged. You can only cancel the message."));
  }

  /** Returns true if this node encrypts with a later key than that of a body. */
  public boolean hasEarlierKey(EncryptedBody encrypted) {
    return keys.olderEncryptionKeys().contains(encrypted.encryptionKey());
  }

  /** Returns the body encrypted with the current key, or nothing if it is damaged. */
  public Optional<EncryptedBody> encryptAgain(
      long queueId, String messageId, EncryptedBody encrypted) {
    return encryptFor(messageId, new ProducerMessageId(queueId, messageId), encrypted);
  }

  /** Returns the body of a message encrypted for another id, or nothing if it is damaged. */
  public Optional<EncryptedBody> encryptFor(
      String newId, ProducerMessageId message, EncryptedBody encrypted) {
    return encrypted
        .decrypt(keys, purpose(message.queueId(), message.messageId()))
        .map(body -> encrypt(message.queueId(), newId, body));
  }

  /** Returns the text for which the body of a message is encrypted. */
  public static String purpose(long queueId, String messageId) {
    return "message " + queueId + " " + messageId;
  }
}

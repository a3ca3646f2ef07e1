package io.restante.queue.service;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.format1.Format1Leases;
import io.restante.platform.keys.KeyRing;
import io.restante.queue.message.MessageKey;
import io.restante.queue.message.QueueMessage;
import io.restante.queue.store.QueueEntry;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.nio.ByteBuffer;

/**
 * The tokens of deliveries. A token has the message and the fence of its lease, encrypted for one
 * queue and one principal. So no other caller can create or use it. All tokens of a queue become
 * invalid if the queue gets a new incarnation.
 */
@ApplicationScoped
class DeliveryTokens {
  private static final int CONTENT_BYTES = Long.BYTES + Long.BYTES;

  private KeyRing keys;
  private Format1Leases format1;

  /** For the container. */
  protected DeliveryTokens() {}

  @Inject
  DeliveryTokens(KeyRing keys, Format1Leases format1) {
    this.keys = keys;
    this.format1 = format1;
  }

  /** The content of a token. */
  record Content(MessageKey message, long fence) {}

  String encrypt(QueueEntry queue, String principalId, QueueMessage leased) {
    byte[] bytes =
        ByteBuffer.allocate(CONTENT_BYTES)
            .putLong(leased.sequence())
            .putLong(leased.fence())
            .array();
    return keys.encryptToText(bytes, purpose(queue, principalId));
  }

  /**
   * Returns the content of a token.
   *
   * @throws RestanteException TOKEN_INVALID if it is not a token of this queue and principal
   */
  Content decrypt(QueueEntry queue, String principalId, String token) {
    ByteBuffer bytes =
        keys.decryptText(token, purpose(queue, principalId))
            .map(ByteBuffer::wrap)
            .orElseThrow(DeliveryTokens::invalid);
    long sequence = bytes.getLong();
    long lease = bytes.getLong();
    return new Content(
        new MessageKey(queue.id(), sequence),
        bytes.limit() == Format1Leases.TOKEN_BYTES
            ? format1.fence(queue.id(), sequence, lease)
            : lease);
  }

  static RestanteException invalid() {
    return new RestanteException(
        ErrorCode.TOKEN_INVALID, "The token is not valid for this queue and caller.");
  }

  private static String purpose(QueueEntry queue, String principalId) {
    return "delivery " + queue.id() + " " + queue.incarnation() + " " + principalId;
  }
}

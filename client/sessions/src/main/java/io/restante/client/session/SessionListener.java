package io.restante.client.session;

import io.restante.mailbox.DiscardReason;
import io.restante.mailbox.EnvelopeIdentity;
import java.util.UUID;

/**
 * Gets the events of a {@link SecureMessageClient} after their commit. Several threads call it, and
 * it must not block.
 */
public interface SessionListener {
  /** Reports that the server has stored an envelope of a message. */
  default void submitted(String peer, UUID id) {}

  /** Reports that the peer has committed or discarded a message, which is no longer pending. */
  default void acknowledged(String peer, UUID id) {}

  /** Reports a copy of a committed message. The client acknowledges it without the handler. */
  default void alreadyCommitted(String sender, UUID id) {}

  /** Reports a copy of a discarded message. The client acknowledges it without the handler. */
  default void alreadyDiscarded(String sender, UUID id, DiscardReason reason) {}

  /**
   * Reports an initiation that has lost against this client's. The sender's next retry brings its
   * message.
   */
  default void collided(String sender) {}

  /**
   * Reports an envelope that was neither stored nor acknowledged. If all envelopes of a sender are
   * rejected, see {@link SecureMessageClient#reset}.
   *
   * @param failure a {@code GeneralSecurityException} of the protocol, or a {@code StoreException}
   *     with {@code MESSAGE_ID_CONFLICT} or {@code STORAGE_DAMAGED}
   */
  default void rejected(EnvelopeIdentity envelope, Exception failure) {}

  /** Reports that the next message for a peer was not sent. It is retried, and later ones wait. */
  default void sendFailed(String peer, Throwable failure) {}

  /**
   * Reports that the next message of a sender was not handled. It is retried, and later ones wait.
   */
  default void handlerFailed(String sender, Throwable failure) {}

  /** Reports that envelopes were not pulled, stored or acknowledged. The client retries. */
  default void mailboxFailed(Throwable failure) {}
}

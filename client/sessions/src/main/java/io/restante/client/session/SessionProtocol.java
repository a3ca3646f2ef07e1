package io.restante.client.session;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.Objects;

/**
 * The cryptography of sessions, which the application provides. A session is opaque bytes.
 *
 * <p>{@code encrypt} and {@code decrypt} run one at a time, inside a transaction of the store. They
 * must have no side effects, because the transaction may be rolled back. {@code prepare} can run at
 * the same time as {@code decrypt}.
 *
 * <p>The server sees the length of each ciphertext. If lengths are secret, {@code encrypt} must
 * pad.
 */
public interface SessionProtocol {
  /**
   * @param session the session to store
   * @param content the ciphertext or the plaintext. {@code decrypt} returns null for an initiation
   *     that has lost a collision: the session is stored, and a retry of the peer brings the
   *     message
   * @param replaced whether {@code decrypt} has replaced the session by one that the peer has
   *     begun. The client then sends the pending messages again, before new ones
   */
  record Result(byte[] session, byte[] content, boolean replaced) {
    public Result {
      Objects.requireNonNull(session);
    }

    /** Creates a result that replaces no session. */
    public Result(byte[] session, byte[] content) {
      this(session, content, false);
    }
  }

  /**
   * Returns a new session. May use the network, for example to fetch the keys of the peer. If the
   * peer begins a session during the call, the result is not used.
   *
   * @param previous the session that was reset, or null
   */
  byte[] prepare(String peer, byte[] previous) throws IOException;

  /** Encrypts a message. If it throws, the client retries later. */
  Result encrypt(String peer, byte[] session, byte[] plaintext) throws GeneralSecurityException;

  /**
   * Decrypts a message. If it throws, the session stays, and the client continues with the next
   * envelope.
   *
   * @param session null if the peer has none
   */
  Result decrypt(String peer, byte[] session, byte[] ciphertext) throws GeneralSecurityException;
}

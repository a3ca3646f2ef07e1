package io.restante.client.session;

import io.restante.client.session.store.MessageRow;
import io.restante.client.session.store.SessionStore;
import io.restante.client.session.store.Sessions.Session;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.LongSupplier;

/** Turns stored messages into envelopes. The caller holds the send lock. */
final class Encryptor {
  /** An encrypted message. It exists only in memory. */
  record Envelope(long sequence, UUID id, String messageId, byte[] ciphertext) {}

  private final SessionStore store;
  private final SessionProtocol protocol;

  Encryptor(SessionStore store, SessionProtocol protocol) {
    this.store = store;
    this.protocol = protocol;
  }

  /**
   * Encrypts the peer's first message after a sequence, if there is one. The session and the id of
   * the envelope commit before the envelope is returned. So a crash can lose an envelope, but no
   * key is used for two.
   *
   * @param after returns the sequence. It is called again in the transaction, because a receive may
   *     have replaced the session
   */
  Optional<Envelope> next(String peer, LongSupplier after)
      throws IOException, GeneralSecurityException {
    while (store.sent().existsAfter(after.getAsLong(), peer)) {
      Session seen = store.sessions().of(peer);
      byte[] prepared =
          seen.canEncrypt() ? null : Objects.requireNonNull(protocol.prepare(peer, seen.bytes()));
      Optional<Envelope> envelope =
          store.transaction(
              () -> {
                byte[] session = choose(store.sessions().of(peer), seen, prepared);
                List<MessageRow> next = store.sent().after(after.getAsLong(), 1, peer);
                return session == null || next.isEmpty()
                    ? Optional.empty()
                    : Optional.of(encrypt(next.get(0), session));
              });
      if (envelope.isPresent()) {
        return envelope;
      }
    }
    return Optional.empty();
  }

  /**
   * Returns null if a receive or a reset has changed the session, so that it must be prepared
   * again.
   */
  private static byte[] choose(Session stored, Session seen, byte[] prepared) {
    if (stored.canEncrypt()) {
      return stored.bytes();
    }
    return Arrays.equals(stored.bytes(), seen.bytes()) ? prepared : null;
  }

  private Envelope encrypt(MessageRow message, byte[] session) throws GeneralSecurityException {
    SessionProtocol.Result result =
        protocol.encrypt(
            message.peer(), session, new Frame(message.id(), message.plaintext()).toBytes());
    String messageId = UUID.randomUUID().toString();
    store.sessions().put(message.peer(), new Session(result.session(), false));
    store.sent().addEnvelope(message.sequence(), messageId);
    return new Envelope(
        message.sequence(), message.id(), messageId, Objects.requireNonNull(result.content()));
  }
}

package io.restante.client.session;

import io.restante.client.session.store.MessageRow;
import io.restante.client.session.store.SentMessages;
import io.restante.client.session.store.SessionStore;
import io.restante.client.session.store.Sessions.Session;
import io.restante.client.session.store.StoreException;
import io.restante.client.session.store.Tombstone;
import io.restante.error.ErrorCode;
import io.restante.mailbox.EnvelopeIdentity;
import io.restante.mailbox.EnvelopeKind;
import io.restante.mailbox.PendingEnvelope;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Stores envelopes, one at a time and in the order of the mailbox. Session, plaintext and position
 * commit together. After a crash before the commit, the same envelope is decrypted with the same
 * session.
 */
final class Receiver {
  private final SessionStore store;
  private final SessionProtocol protocol;
  private final Consumer<String> onReplaced;

  /**
   * @param onReplaced gets a peer that has replaced its session. It runs inside the transaction, so
   *     before any message is encrypted with the new session
   */
  Receiver(SessionStore store, SessionProtocol protocol, Consumer<String> onReplaced) {
    this.onReplaced = onReplaced;
    this.store = store;
    this.protocol = protocol;
  }

  /**
   * Processes an envelope, and returns the event to report. If the store is unavailable, the
   * position stays.
   */
  Consumer<SessionListener> receive(PendingEnvelope envelope) {
    try {
      return store.transaction(
          () -> {
            store.state().moveTo(envelope.sequence());
            return envelope.kind() == EnvelopeKind.ACK
                ? receiveAck(envelope)
                : receiveMessage(envelope);
          });
    } catch (GeneralSecurityException failure) {
      return reject(envelope, failure);
    } catch (StoreException failure) {
      if (failure.code() == ErrorCode.UNAVAILABLE) {
        throw failure;
      }
      return reject(envelope, failure);
    }
  }

  /** Leaves the envelope at the server. An acknowledgement would end the retries of its sender. */
  private Consumer<SessionListener> reject(PendingEnvelope envelope, Exception failure) {
    store.state().moveTo(envelope.sequence());
    Events.warn("Envelope " + envelope.sequence() + " was rejected", failure);
    return listener -> listener.rejected(envelope.identity(), failure);
  }

  private Consumer<SessionListener> receiveAck(PendingEnvelope ack) {
    store.envelopes().addDue(ack.identity());
    SentMessages.Identity sent = store.sent().ofEnvelope(ack.messageId()).orElse(null);
    if (sent == null) {
      return listener -> {};
    }
    store.sent().delete(sent.id());
    return listener -> listener.acknowledged(sent.peer(), sent.id());
  }

  private Consumer<SessionListener> receiveMessage(PendingEnvelope envelope)
      throws GeneralSecurityException {
    String sender = envelope.sender();
    Session session = store.sessions().of(sender);
    SessionProtocol.Result result = decrypt(envelope, session);
    boolean collided = result.content() == null;
    // A session that decrypts needs no reset. If both sides reset, another initiation could split
    // them again.
    store.sessions().put(sender, new Session(result.session(), session.isReset() && collided));
    Consumer<SessionListener> event =
        collided
            ? listener -> listener.collided(sender)
            : accept(envelope.identity(), Frame.parse(result.content()));
    if (result.replaced()) {
      onReplaced.accept(sender);
    }
    return event;
  }

  /** Rejects an envelope for any exception, so that a malformed one cannot block the mailbox. */
  private SessionProtocol.Result decrypt(PendingEnvelope envelope, Session session)
      throws GeneralSecurityException {
    try {
      return Objects.requireNonNull(
          protocol.decrypt(envelope.sender(), session.bytes(), envelope.body()));
    } catch (RuntimeException failure) {
      throw new GeneralSecurityException("The protocol has failed.", failure);
    }
  }

  private Consumer<SessionListener> accept(EnvelopeIdentity envelope, Frame frame) {
    String sender = envelope.sender();
    Tombstone tombstone = store.finalized().find(sender, frame.id()).orElse(null);
    if (tombstone == null) {
      store.envelopes().addWaiting(envelope, keepPending(sender, frame));
      return listener -> {};
    }
    if (!tombstone.matches(frame.plaintext())) {
      throw conflict(frame);
    }
    store.envelopes().addDue(envelope);
    return tombstone.isDiscarded()
        ? listener -> listener.alreadyDiscarded(sender, frame.id(), tombstone.reason())
        : listener -> listener.alreadyCommitted(sender, frame.id());
  }

  private long keepPending(String sender, Frame frame) {
    MessageRow pending = store.received().find(sender, frame.id()).orElse(null);
    if (pending == null) {
      return store.received().add(sender, frame.id(), frame.plaintext());
    }
    if (!MessageDigest.isEqual(pending.plaintext(), frame.plaintext())) {
      throw conflict(frame);
    }
    store.received().deliverAgain(pending.sequence());
    return pending.sequence();
  }

  private static StoreException conflict(Frame frame) {
    return new StoreException(
        ErrorCode.MESSAGE_ID_CONFLICT,
        "The sender has used the id " + frame.id() + " for another plaintext.");
  }
}

package io.restante.client.session;

import io.restante.client.session.store.EnvelopeOutcomes.Outcome;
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
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Stores envelopes, one at a time and in the order of the mailbox. Session, plaintext and the
 * outcome of the envelope commit together. After a crash before the commit, the same envelope is
 * decrypted with the same session. After the commit, it is never decrypted again.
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
   * Processes an envelope, and returns the event to report. If the store is unavailable, nothing
   * changes.
   */
  Consumer<SessionListener> receive(PendingEnvelope envelope) {
    try {
      return store.transaction(
          () -> {
            if (envelope.kind() == EnvelopeKind.ACK) {
              return receiveAck(envelope);
            }
            Optional<Outcome> outcome = store.outcomes().of(envelope);
            return outcome.isPresent()
                ? repeat(envelope.identity(), outcome.get())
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

  private Consumer<SessionListener> repeat(EnvelopeIdentity envelope, Outcome outcome) {
    switch (outcome) {
      case KEPT -> {}
      case SUPERSEDED -> store.outcomes().setDue(envelope, true);
      case FINALIZED -> store.envelopes().addDue(envelope);
    }
    return listener -> {};
  }

  private void markRead(PendingEnvelope envelope) {
    store.state().moveTo(envelope.sequence());
    store.outcomes().add(envelope);
  }

  /** Leaves the envelope at the server. An acknowledgement would end the retries of its sender. */
  private Consumer<SessionListener> reject(PendingEnvelope envelope, Exception failure) {
    store.change(() -> markRead(envelope));
    ListenerCalls.warn("Envelope " + envelope.sequence() + " was rejected", failure);
    return listener -> listener.rejected(envelope.identity(), failure);
  }

  /** Records no outcome, because a second call changes nothing more. */
  private Consumer<SessionListener> receiveAck(PendingEnvelope ack) {
    store.state().moveTo(ack.sequence());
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
    markRead(envelope);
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
      store.envelopes().addWaiting(envelope, keepPending(envelope, frame));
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

  private long keepPending(EnvelopeIdentity envelope, Frame frame) {
    String sender = envelope.sender();
    MessageRow pending = store.received().find(sender, frame.id()).orElse(null);
    if (pending == null) {
      return store.received().add(sender, frame.id(), frame.plaintext());
    }
    if (!MessageDigest.isEqual(pending.plaintext(), frame.plaintext())) {
      throw conflict(frame);
    }
    store.received().deliverAgain(pending.sequence());
    store.outcomes().supersede(pending.sequence(), envelope);
    return pending.sequence();
  }

  private static StoreException conflict(Frame frame) {
    return new StoreException(
        ErrorCode.MESSAGE_ID_CONFLICT,
        "The sender has used the id " + frame.id() + " for another plaintext.");
  }
}

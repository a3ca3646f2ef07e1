package io.restante.client.session;

import io.restante.client.http.Backoff;
import io.restante.client.session.Encryptor.Envelope;
import io.restante.client.session.store.SessionStore;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;

/**
 * Submits envelopes in the order of their encryption. The send lock is held from the encryption
 * until the server's answer. If the submit fails, the same envelope is repeated before any other
 * for its peer.
 */
final class Sender {
  /** The send lock, and the waits before the retries of messages without an {@code ACK}. */
  record Settings(Semaphore lock, Backoff retryIntervals) {}

  /** Has one entry, with at most one envelope, for each peer with pending messages. */
  private final Map<String, Round> rounds = new ConcurrentHashMap<>();

  private final SessionStore store;
  private final Relay relay;
  private final ListenerCalls listenerCalls;
  private final Encryptor encryptor;
  private final Settings settings;

  Sender(Parts parts, Settings settings) {
    this.store = parts.store();
    this.relay = parts.relay();
    this.listenerCalls = parts.listenerCalls();
    this.encryptor = new Encryptor(store, parts.protocol());
    this.settings = settings;
  }

  /** Submits at most one envelope. Returns the delay before the next step. */
  Optional<Duration> step(String peer)
      throws IOException, GeneralSecurityException, InterruptedException {
    settings.lock().acquire();
    try {
      Round round = rounds.computeIfAbsent(peer, key -> new Round());
      if (repeatFailed(peer, round) || submitNext(peer, round)) {
        return StepLoop.AGAIN;
      }
      if (!store.sent().existsAfter(0, peer)) {
        rounds.remove(peer);
        return StepLoop.IDLE;
      }
      round.complete(System.nanoTime());
      return Optional.of(round.retryIfDue(settings.retryIntervals(), System.nanoTime()));
    } finally {
      settings.lock().release();
    }
  }

  /**
   * Encrypts and submits the pending messages again, up to the first failure. Returns their number.
   */
  int retry(String peer) throws IOException, GeneralSecurityException, InterruptedException {
    settings.lock().acquire();
    try {
      Round round = rounds.computeIfAbsent(peer, key -> new Round());
      round.restart();
      repeatFailed(peer, round);
      long last = store.state().lastSequence();
      int submitted = 0;
      while (round.position() < last && submitNext(peer, round)) {
        submitted++;
      }
      return submitted;
    } finally {
      settings.lock().release();
    }
  }

  void acknowledged(String peer) {
    Optional.ofNullable(rounds.get(peer)).ifPresent(Round::acknowledged);
  }

  /** Begins again at the first pending message, because the peer cannot decrypt the old session. */
  void sessionReplaced(String peer) {
    Optional.ofNullable(rounds.get(peer)).ifPresent(Round::sessionReplaced);
  }

  private boolean repeatFailed(String peer, Round round) {
    Optional<Envelope> failed = round.toRepeat(store.sent());
    failed.ifPresent(envelope -> submit(peer, round, envelope));
    return failed.isPresent();
  }

  private boolean submitNext(String peer, Round round)
      throws IOException, GeneralSecurityException {
    Optional<Envelope> next = encryptor.next(peer, round::position);
    next.ifPresent(
        envelope -> {
          round.encrypted(envelope);
          submit(peer, round, envelope);
        });
    return next.isPresent();
  }

  private void submit(String peer, Round round, Envelope envelope) {
    try {
      relay.submit(peer, envelope.messageId(), envelope.ciphertext());
    } catch (RuntimeException failure) {
      round.submitFailed(envelope, failure);
      throw failure;
    }
    round.submitted();
    listenerCalls.report(listener -> listener.submitted(peer, envelope.id()));
  }
}

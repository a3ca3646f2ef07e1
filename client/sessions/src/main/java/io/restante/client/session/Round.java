package io.restante.client.session;

import io.restante.client.error.RequestRejectedException;
import io.restante.client.error.UnknownOutcomeException;
import io.restante.client.http.Backoff;
import io.restante.client.session.Encryptor.Envelope;
import io.restante.client.session.store.SentMessages;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The progress through the pending messages of one peer. A retry begins again at the first. The
 * send lock guards it.
 */
final class Round {
  /** The receiver clears this number without the send lock. */
  private final AtomicInteger retriesWithoutAck = new AtomicInteger();

  /** The receiver sets this flag without the send lock. */
  private final AtomicBoolean sessionReplaced = new AtomicBoolean();

  private long encryptedUpTo;
  private Long completedNanos;
  private Envelope failed;
  private boolean mayBeStored;

  /** Returns the sequence after which the next message is, or 0 if the session was replaced. */
  long position() {
    if (sessionReplaced.getAndSet(false)) {
      restart();
    }
    return encryptedUpTo;
  }

  void encrypted(Envelope envelope) {
    encryptedUpTo = envelope.sequence();
  }

  /** Keeps an envelope for the next attempt, which then uses up no further key. */
  void submitFailed(Envelope envelope, RuntimeException failure) {
    failed = envelope;
    if (failure instanceof UnknownOutcomeException) {
      mayBeStored = true;
    } else if (failure instanceof RequestRejectedException rejection) {
      mayBeStored &= !rejection.decidesEarlierAttempts();
    }
  }

  /**
   * Returns the envelope that must precede all others. If its outcome is unknown, it is repeated
   * even for an abandoned message: the first request could still arrive after a later envelope.
   */
  Optional<Envelope> toRepeat(SentMessages pending) {
    return Optional.ofNullable(failed)
        .filter(envelope -> mayBeStored || pending.exists(envelope.sequence()));
  }

  void submitted() {
    failed = null;
    mayBeStored = false;
  }

  void sessionReplaced() {
    sessionReplaced.set(true);
  }

  void acknowledged() {
    retriesWithoutAck.set(0);
  }

  /** Starts the wait for the next retry. Later messages do not prolong it. */
  void complete(long nowNanos) {
    if (completedNanos == null) {
      completedNanos = nowNanos;
    }
  }

  /** Begins a retry if it is due, and returns zero. Otherwise returns the remaining wait. */
  Duration retryIfDue(Backoff intervals, long nowNanos) {
    Duration remaining =
        intervals.after(retriesWithoutAck.get() + 1).minusNanos(nowNanos - completedNanos);
    if (remaining.compareTo(Duration.ZERO) > 0) {
      return remaining;
    }
    retriesWithoutAck.incrementAndGet();
    restart();
    return Duration.ZERO;
  }

  void restart() {
    encryptedUpTo = 0;
    completedNanos = null;
  }
}

package io.restante.delivery.deadletter;

import io.restante.error.RestanteException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/**
 * Backs off a dead-letter route on this node, so that dead letters which cannot move do not cost
 * work every second. Remembers the dead letters that the target has refused for good, and when the
 * next pass is due. Times are those of a {@link io.restante.platform.time.Ticker}.
 */
final class DeadLetterBackoff {
  /** The greatest number of refused dead letters that a pass gets past. */
  static final int MAX_REFUSED = 100_000;

  /** A setting of the target may have changed, so refused dead letters are tried again. */
  private static final Duration RETRY_DELAY = Duration.ofSeconds(10);

  /** Work in vain is followed by a pause that is this many times as long. */
  private static final int BACKOFF_FACTOR = 5;

  private static final Duration FAILURE_DELAY = Duration.ofSeconds(2);

  private final Set<Long> refused = new HashSet<>();
  private RestanteException first;
  private long firstAt;
  private long dueAt;
  private long beganAt;

  /** Null until a pass has got past all refused dead letters. */
  private Long retryAt;

  DeadLetterBackoff(long now) {
    dueAt = now;
  }

  /** Returns true if a refusal concerns one dead letter, and a repetition would not help. */
  static boolean isLasting(RestanteException refusal) {
    return switch (refusal.code()) {
      case VALIDATION_FAILED, PAYLOAD_TOO_LARGE, STORAGE_DAMAGED, FORBIDDEN -> true;
      default -> false;
    };
  }

  /** Begins a pass. Returns false if none is due. */
  boolean begin(long now) {
    beganAt = now;
    if (retryAt != null && now - retryAt >= 0) {
      refused.clear();
      retryAt = null;
    }
    return now - dueAt >= 0;
  }

  boolean has(long letter) {
    return refused.contains(letter);
  }

  /** Returns the first lasting refusal since the last retry. */
  RestanteException first() {
    return first;
  }

  /** Notes a lasting refusal. Throws any other one, which ends the pass. */
  void add(long letter, RestanteException refusal, long now) {
    if (!isLasting(refusal) || refused.size() == MAX_REFUSED) {
      throw refusal;
    }
    if (refused.isEmpty()) {
      first = refusal;
      firstAt = now;
    }
    refused.add(letter);
  }

  /** Notes that a pass has reached the last dead letter. */
  void complete(long now) {
    if (retryAt == null && !refused.isEmpty()) {
      retryAt = now + RETRY_DELAY.toNanos() + BACKOFF_FACTOR * (now - firstAt);
    }
  }

  /**
   * Ends a pass that has failed, or found nothing to try. For example, a wait of 5 seconds for a
   * lock gives the other routes 27.
   */
  void pause(boolean hasFailed, long now) {
    dueAt = now + BACKOFF_FACTOR * (now - beganAt) + (hasFailed ? FAILURE_DELAY.toNanos() : 0);
  }
}

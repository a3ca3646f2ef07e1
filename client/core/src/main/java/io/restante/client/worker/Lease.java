package io.restante.client.worker;

import io.restante.client.concurrent.Cancellation;
import io.restante.client.concurrent.Deadline;
import java.time.Duration;

/**
 * A lease that a worker holds. The handler, its timeout and the closing worker may each decide on
 * it, and the first decision stands.
 *
 * <pre>
 * HANDLING ⇄ COMMITTING → DECIDED → ENDED
 * </pre>
 *
 * <p>Each state can be followed by any later one.
 */
final class Lease {
  private final String token;
  private final Deadline handlerDeadline;
  private final long receivedNanos = System.nanoTime();
  private final Cancellation handler;
  private State state = State.HANDLING;
  private Deadline end;

  private enum State {
    HANDLING,
    COMMITTING,
    DECIDED,
    ENDED
  }

  Lease(String token, Deadline end, Duration handlerTimeout) {
    this(token, end, handlerTimeout, new Cancellation());
  }

  /**
   * @param handler interrupts the handler, which may have other leases too
   */
  Lease(String token, Deadline end, Duration handlerTimeout, Cancellation handler) {
    this.handler = handler;
    this.token = token;
    this.end = end;
    this.handlerDeadline = Deadline.in(handlerTimeout);
  }

  String token() {
    return token;
  }

  long receivedNanos() {
    return receivedNanos;
  }

  Cancellation handler() {
    return handler;
  }

  boolean isTooSlow() {
    return handlerDeadline.hasPassed();
  }

  /** Returns true if the handler may still decide. Once it is false, it stays false. */
  synchronized boolean isHeld() {
    return isUndecided() && !end.hasPassed();
  }

  /** Returns true if no request of this worker can have ended the lease at the server. */
  synchronized boolean isHandling() {
    return state == State.HANDLING;
  }

  synchronized boolean endsWithin(Duration time) {
    return end.nanosLeft() <= time.toNanos();
  }

  /** Ignores a late answer, because the handler may have seen the loss and left its work undone. */
  synchronized void renewed(Deadline until) {
    if (!end.hasPassed()) {
      end = until;
    }
  }

  synchronized void committing(boolean committing) {
    if (isUndecided()) {
      state = committing ? State.COMMITTING : State.HANDLING;
    }
  }

  /** Returns true for the first decision. */
  synchronized boolean decide() {
    boolean first = isUndecided();
    if (first) {
      state = State.DECIDED;
    }
    return first;
  }

  synchronized void end() {
    state = State.ENDED;
  }

  private boolean isUndecided() {
    return state == State.HANDLING || state == State.COMMITTING;
  }
}

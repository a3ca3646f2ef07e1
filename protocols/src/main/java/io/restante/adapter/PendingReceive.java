package io.restante.adapter;

import io.restante.engine.body.LargeMessageMemory;
import io.restante.engine.notification.WaitingClient;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.time.Deadline;
import io.restante.protocol.ErrorConditions;
import io.restante.protocol.lease.LeaseOwner;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;

/**
 * One request of a JMS consumer or MDB for messages. The first completion of its result counts.
 *
 * <p>The adapter module waits in calls of at most ten seconds, and checks its transaction and JNDI
 * name between them. So the request of an idle consumer is <em>resumable</em>: it keeps waiting
 * when a call returns, and the next call resumes it without a statement. Between two calls, the
 * request leases nothing. A notification then ends it, and the next call starts a new one.
 */
final class PendingReceive implements WaitingClient {
  /** How much longer than its wait a receive may take. */
  private static final Duration COMMAND_TIMEOUT =
      Duration.ofSeconds(30).plus(LargeMessageMemory.ACQUIRE_TIMEOUT);

  /** A shorter call always reads, because the notification of an earlier send may be in flight. */
  private static final Duration MIN_LONG_WAIT = Duration.ofSeconds(1);

  /** If no call follows within this time, the consumer has stopped receiving. */
  private static final Duration RESUME_TIMEOUT = Duration.ofMillis(500);

  private enum State {
    READING,
    WAITING,
    /** The request waits, but no thread of the application would take its messages. */
    SUSPENDED,
    /** The time of the call ended during a read. The request ends after this read. */
    LAST_READ
  }

  final CompletableFuture<List<LeasedDelivery>> result = new CompletableFuture<>();
  private final LeaseOwner source;
  private final String holder;
  private final int messages;
  private final boolean isResumable;
  private State state = State.READING;

  /** Null until the request has found nothing. */
  private volatile Runnable endOfWait;

  PendingReceive(LeaseOwner source, String holder, int messages, boolean isResumable) {
    this.source = source;
    this.holder = holder;
    this.messages = messages;
    this.isResumable = isResumable;
    var unused = result.whenComplete((page, failure) -> endWait());
  }

  static boolean isLong(Duration wait) {
    return wait.compareTo(MIN_LONG_WAIT) >= 0;
  }

  /** Blocks the thread of the application for one call. Returns the messages of the call. */
  List<LeasedDelivery> await(Duration wait) {
    Deadline limit = Deadline.in(wait.plus(COMMAND_TIMEOUT));
    if (isResumable) {
      var unused = BoundedWait.decision(result, Deadline.in(wait));
      if (!Thread.currentThread().isInterrupted() && suspend()) {
        source.later(RESUME_TIMEOUT, this::cancelIfSuspended);
        return List.of();
      }
      // Whatever the state says, the call must not wait for the next arrival.
      endWait();
    }
    if (BoundedWait.decision(result, limit).refusal() != null) {
      result.completeExceptionally(
          new RestanteException(
              ErrorCode.UNAVAILABLE, "The receive was interrupted, or took too long. Try again."));
    }
    try {
      return result.join();
    } catch (CompletionException failure) {
      throw ErrorConditions.refusal(failure);
    }
  }

  /** Returns true if the request continues for the next call. Otherwise ends its suspended wait. */
  synchronized boolean resume(int wanted, Duration wait) {
    if (state == State.SUSPENDED && !result.isDone() && wanted == messages && isLong(wait)) {
      state = State.WAITING;
      return true;
    }
    cancelIfSuspended();
    return false;
  }

  /** Returns true if the request has waited for an arrival, and has got no message. */
  boolean hasWaitedInVain() {
    return endOfWait != null
        && result.isDone()
        && !result.isCompletedExceptionally()
        && result.join().isEmpty();
  }

  void cancel() {
    result.complete(List.of());
  }

  /** Each read begins with this call. */
  @Override
  public synchronized boolean isThere() {
    cancelIfSuspended();
    if (state == State.WAITING) {
      state = State.READING;
    }
    return !result.isDone();
  }

  @Override
  public synchronized void waits(Runnable end) {
    endOfWait = end;
    if (state == State.LAST_READ) {
      cancel();
    }
    state = State.WAITING;
    if (result.isDone()) {
      end.run();
    }
  }

  @Override
  public Optional<String> holder() {
    return Optional.ofNullable(holder);
  }

  @Override
  public Executor executor(Executor usual) {
    return source.executor();
  }

  @Override
  public void holds(Runnable freeMemory) {
    var unused = result.whenComplete((page, failure) -> freeMemory.run());
  }

  /** Returns false if the call must take the result, or must wait for a read. */
  synchronized boolean suspend() {
    state = state == State.WAITING && !result.isDone() ? State.SUSPENDED : State.LAST_READ;
    return state == State.SUSPENDED;
  }

  private synchronized void cancelIfSuspended() {
    if (state == State.SUSPENDED) {
      cancel();
    }
  }

  private void endWait() {
    if (endOfWait != null) {
      endOfWait.run();
    }
  }
}

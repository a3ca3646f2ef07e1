package io.restante.engine.notification;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The time and the client of a request that is repeated until it finds something. Between two
 * rounds, it holds no thread and no connection.
 */
public final class LongPoll {
  /**
   * Each round adds stages to the result, which stay in memory until the request ends. So after
   * this many rounds, a long wait is shortened, and its consumer begins a new one.
   */
  static final int MAX_ROUNDS_OF_LONG_WAIT = 100;

  /** Longer than any wait that a client of the REST API may ask for. */
  static final Duration SHORTENED_WAIT = Duration.ofSeconds(30);

  private static final Duration BLOCKED_RETRY_DELAY = Duration.ofSeconds(10);

  private final AtomicInteger rounds = new AtomicInteger();
  private volatile long end;
  private final WaitingClient client;
  private final Executor usual;
  private final ArrivalNotifier arrivals;
  private final long endsBefore;
  private final boolean reliesOnNotifications;

  LongPoll(Duration wait, WaitingClient client, Executor usual, ArrivalNotifier arrivals) {
    this.end = System.nanoTime() + wait.toNanos();
    this.client = client;
    this.usual = usual;
    this.arrivals = arrivals;
    this.endsBefore = arrivals.endsOfWaits();
    this.reliesOnNotifications = arrivals.notifiesOfAllChanges();
  }

  public WaitingClient client() {
    return client;
  }

  /** Checks the token of the client before a round. Returns true if the client has disconnected. */
  public boolean isAbandoned() {
    client.authenticate();
    return !client.isThere();
  }

  public boolean waits() {
    return !left().isZero();
  }

  /**
   * Returns the remaining time. A suspension of the server ends it, and so does the end of
   * notifications.
   */
  public Duration left() {
    return arrivals.endsOfWaits() != endsBefore
            || (reliesOnNotifications && !arrivals.notifiesOfAllChanges())
        ? Duration.ZERO
        : Duration.ofNanos(Math.max(0, end - System.nanoTime()));
  }

  /**
   * Returns how long to wait for an arrival: until the next transition is due, or for the longest
   * time.
   *
   * @param nextDue null if there is none
   */
  public static Duration pause(Instant now, Instant nextDue, Duration longest) {
    Duration untilDue = nextDue == null ? longest : Duration.between(now, nextDue).plusMillis(1);
    return untilDue.compareTo(longest) < 0 ? untilDue : longest;
  }

  /**
   * Returns when an empty receive is repeated without a notification, or null for never.
   *
   * @param isBlocked whether the size of the next message has stopped the receive. Nothing notifies
   *     it when that message leaves, and a smaller one follows
   */
  public static Instant retryAt(Instant now, Optional<Instant> nextDue, boolean isBlocked) {
    Instant latest = now.plus(BLOCKED_RETRY_DELAY);
    return isBlocked ? nextDue.filter(latest::isAfter).orElse(latest) : nextDue.orElse(null);
  }

  /** Runs the next round of a request that does not know yet whether there is something to read. */
  public <S, T> CompletionStage<T> continueAfter(
      CompletionStage<S> signal, Function<S, CompletionStage<T>> round) {
    countRound();
    return signal
        .thenComposeAsync(round, client.executor(usual))
        .exceptionallyCompose(LongPollRunner::unavailableIfStopping);
  }

  /**
   * Runs the next round after an arrival. If the server stops, the wait ends as if its time were
   * over.
   */
  public <S, T> CompletionStage<T> repeatAfter(
      CompletionStage<S> arrival, Function<S, CompletionStage<T>> round, Supplier<T> empty) {
    countRound();
    return arrival
        .thenComposeAsync(round, client.executor(usual))
        .exceptionallyCompose(
            failure ->
                LongPollRunner.isStopping(failure)
                    ? CompletableFuture.completedStage(empty.get())
                    : CompletableFuture.failedStage(failure));
  }

  /**
   * Runs the next round after a notification. If the time ends without one, the request only runs
   * its check, and returns the empty result of its last round. If the check fails, a round reports
   * the refusal.
   */
  public <T> CompletionStage<T> repeatIfNotified(
      CompletionStage<Boolean> wait,
      Runnable check,
      Supplier<CompletionStage<T>> round,
      Supplier<T> empty) {
    return repeatAfter(
        wait,
        notified ->
            !notified && arrivals.notifiesOfAllChanges() && passes(check)
                ? CompletableFuture.completedStage(empty.get())
                : round.get(),
        empty);
  }

  private static boolean passes(Runnable check) {
    try {
      check.run();
      return true;
    } catch (RuntimeException refusal) {
      return false;
    }
  }

  private void countRound() {
    if (rounds.incrementAndGet() == MAX_ROUNDS_OF_LONG_WAIT
        && left().compareTo(SHORTENED_WAIT) > 0) {
      end = System.nanoTime() + SHORTENED_WAIT.toNanos();
    }
  }
}

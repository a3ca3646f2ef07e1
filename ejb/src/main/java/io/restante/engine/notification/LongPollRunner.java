package io.restante.engine.notification;

import io.restante.access.Caller;
import io.restante.access.service.AccessRecheck;
import io.restante.engine.resource.ResourceId;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.config.DedicatedExecutor;
import jakarta.enterprise.concurrent.ManagedExecutorService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;

/**
 * Runs long polls: repeats a read after each arrival, until it finds something or its time is over.
 * While a read waits, it holds no thread and no connection.
 */
@ApplicationScoped
public class LongPollRunner {
  @Inject private ArrivalNotifier arrivals;
  @Inject @DedicatedExecutor private ManagedExecutorService executor;

  /** A read that is repeated until it finds something. */
  public interface Poll<T> {
    /** Returns the caller, or nothing if the read is shared and its users check their access. */
    Optional<Caller> caller();

    /** Returns the resource, after a check that the caller may still read it. */
    ResourceId resource();

    /** Throws if {@link #resource} would throw. Audits nothing. Any thread may call this. */
    default void check() {}

    /**
     * Returns true if the waiter must read again although nothing has arrived. It is asked after
     * each {@link #check}.
     */
    default boolean isOutdated() {
      return false;
    }

    CompletionStage<Attempt<T>> read(ResourceId resource);
  }

  /**
   * The result of one read.
   *
   * @param found whether there was something to read
   * @param sequence the sequence of the resource, see {@link ArrivalNotifier.Waiter#await}
   */
  public record Attempt<T>(T result, boolean found, long sequence) {}

  /** Begins the time of a receive, which runs its own rounds. */
  public LongPoll begin(Duration wait, WaitingClient client) {
    return new LongPoll(wait, client, executor, arrivals);
  }

  /**
   * Returns the first result that was found, or the last one when the time is over.
   *
   * @param authentication fails if the caller's token is no longer valid
   */
  public <T> CompletionStage<T> run(Poll<T> poll, Duration wait, Runnable authentication) {
    WaitingClient client = new StreamClient(authentication);
    return wait.isZero() ? readOnce(poll, client) : repeat(poll, begin(wait, client));
  }

  /**
   * Reads for the event streams of a topic. If it finds nothing, waits for one notification, and
   * returns the result of another read, which may also be empty.
   *
   * @param pollInterval see {@link ArrivalNotifier#idleWait}
   */
  public <T> CompletionStage<T> watch(Poll<T> poll, Duration pollInterval, WaitingClient client) {
    return round(poll, beginIdleWait(pollInterval, client), () -> readOnce(poll, client));
  }

  LongPoll beginIdleWait(Duration pollInterval, WaitingClient client) {
    return begin(arrivals.idleWait(pollInterval), client);
  }

  /** Begins to listen, before a read. The client can end the wait. */
  ArrivalNotifier.Waiter listen(Poll<?> poll, ResourceId resource, LongPoll time) {
    ArrivalNotifier.Waiter waiter =
        poll.caller()
            .map(
                caller ->
                    arrivals.listen(
                        resource, caller, withToken(time, poll::check), poll::isOutdated))
            .orElseGet(() -> arrivals.listen(resource));
    time.client().waits(waiter::leave);
    return waiter;
  }

  private <T> CompletionStage<T> repeat(Poll<T> poll, LongPoll time) {
    return round(poll, time, () -> repeat(poll, time));
  }

  private static <T> CompletionStage<T> readOnce(Poll<T> poll, WaitingClient client) {
    return read(poll, poll.resource(), client).thenApply(Attempt::result);
  }

  /** Reads, and checks the caller again before it gets content. */
  static <T> CompletionStage<Attempt<T>> read(
      Poll<T> poll, ResourceId resource, WaitingClient client) {
    return poll.read(resource)
        .thenApply(
            attempt -> {
              if (attempt.found() && poll.caller().isPresent()) {
                AccessRecheck.run(client::authenticate, poll::resource);
              }
              return attempt;
            });
  }

  private <T> CompletionStage<T> round(
      Poll<T> poll, LongPoll time, Supplier<CompletionStage<T>> nextRound) {
    ResourceId resource = poll.resource();
    ArrivalNotifier.Waiter waiter = listen(poll, resource, time);
    return CompletableFuture.completedStage(resource)
        .thenCompose(same -> read(poll, resource, time.client()))
        .thenCompose(
            attempt ->
                attempt.found() || !time.waits()
                    ? CompletableFuture.completedStage(attempt.result())
                    : time.repeatIfNotified(
                        waiter.await(attempt.sequence(), time.left()),
                        withToken(time, poll::resource),
                        () ->
                            time.isAbandoned()
                                ? CompletableFuture.completedStage(attempt.result())
                                : nextRound.get(),
                        attempt::result))
        .whenComplete((result, failure) -> waiter.leave());
  }

  static Runnable withToken(LongPoll time, Runnable check) {
    return () -> {
      time.client().authenticate();
      check.run();
    };
  }

  /**
   * Returns UNAVAILABLE if the server stops before a request has found out whether there is
   * something to read, so that the caller can ask another node.
   */
  static <T> CompletionStage<T> unavailableIfStopping(Throwable failure) {
    return CompletableFuture.failedStage(
        isStopping(failure)
            ? new RestanteException(
                ErrorCode.UNAVAILABLE,
                "The server is stopping. Repeat the request.",
                Duration.ofSeconds(1))
            : failure);
  }

  static boolean isStopping(Throwable failure) {
    return failure instanceof RejectedExecutionException
        || failure.getCause() instanceof RejectedExecutionException;
  }
}

package io.restante.engine.notification;

import io.restante.engine.resource.ResourceId;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.config.DedicatedExecutor;
import jakarta.enterprise.concurrent.ManagedExecutorService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;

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
    /** Returns the resource, after a check that the caller may still read it. */
    ResourceId resource();

    Attempt<T> read(ResourceId resource);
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

  /** Returns the first result that was found, or the last one when the time is over. */
  public <T> CompletionStage<T> run(Poll<T> poll, Duration wait) {
    return run(poll, begin(wait, () -> true));
  }

  private <T> CompletionStage<T> run(Poll<T> poll, LongPoll time) {
    ResourceId resource = poll.resource();
    ArrivalNotifier.Waiter waiter = arrivals.listen(resource);
    Duration left = time.left();
    Attempt<T> attempt;
    try {
      attempt = poll.read(resource);
    } catch (RuntimeException failure) {
      waiter.leave();
      throw failure;
    }
    if (attempt.found() || left.isZero()) {
      waiter.leave();
      return CompletableFuture.completedStage(attempt.result());
    }
    return time.repeatAfter(
        waiter.await(attempt.sequence(), left), nothing -> run(poll, time), attempt::result);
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

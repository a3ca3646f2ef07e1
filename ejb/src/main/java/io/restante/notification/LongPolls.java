package io.restante.notification;

import io.restante.config.Own;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.resource.ResourceId;
import jakarta.enterprise.concurrent.ManagedExecutorService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Reads that wait until there is something to read. While a read waits, it holds no thread and no
 * connection.
 */
@ApplicationScoped
public class LongPolls {
  @Inject private Arrivals arrivals;
  @Inject @Own private ManagedExecutorService executor;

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
   * @param sequence the sequence of the resource, see {@link Arrivals.Waiter#await}
   */
  public record Attempt<T>(T result, boolean found, long sequence) {}

  /** Returns the first result that was found, or the last one when the time is over. */
  public <T> CompletionStage<T> run(Poll<T> poll, Duration wait) {
    return run(poll, System.nanoTime() + wait.toNanos());
  }

  private <T> CompletionStage<T> run(Poll<T> poll, long deadline) {
    ResourceId resource = poll.resource();
    Arrivals.Waiter waiter = arrivals.listen(resource);
    Duration left = Duration.ofNanos(deadline - System.nanoTime());
    Attempt<T> attempt;
    try {
      attempt = poll.read(resource);
    } catch (RuntimeException failure) {
      waiter.leave();
      throw failure;
    }
    if (attempt.found() || left.isNegative() || left.isZero()) {
      waiter.leave();
      return CompletableFuture.completedStage(attempt.result());
    }
    return waiter
        .await(attempt.sequence(), left)
        .thenComposeAsync(nothing -> run(poll, deadline), executor)
        .exceptionallyCompose(emptyIfStopping(attempt::result));
  }

  /** Ends a wait like one whose time is over, if the server is suspended or stops. */
  public static <T> Function<Throwable, CompletionStage<T>> emptyIfStopping(Supplier<T> empty) {
    return failure ->
        isStopping(failure)
            ? CompletableFuture.completedStage(empty.get())
            : CompletableFuture.failedStage(failure);
  }

  /**
   * Returns UNAVAILABLE if the server stops before a request has found out whether there is
   * something to read, so that the caller can ask another node.
   */
  public static <T> CompletionStage<T> unavailableIfStopping(Throwable failure) {
    return CompletableFuture.failedStage(
        isStopping(failure)
            ? new RestanteException(
                ErrorCode.UNAVAILABLE,
                "The server is stopping. Repeat the request.",
                Duration.ofSeconds(1))
            : failure);
  }

  private static boolean isStopping(Throwable failure) {
    return failure instanceof RejectedExecutionException
        || failure.getCause() instanceof RejectedExecutionException;
  }
}

package io.restante.engine.notification;

import io.restante.engine.body.ByteSemaphore;
import io.restante.engine.body.LargeMessageMemory;
import io.restante.engine.body.PageLimit;
import io.restante.platform.config.DedicatedExecutor;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.concurrent.ManagedExecutorService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.IntFunction;

/**
 * Repeats a receive in the pipeline of large commands: at once if it is slow, and as soon as the
 * node has memory if it has met a large message.
 */
@ApplicationScoped
public class LargeReceiveRetry {
  @Inject private LargeMessageMemory memory;
  @Inject @DedicatedExecutor private ManagedExecutorService executor;
  @Inject private ArrivalNotifier arrivals;

  private final Set<ByteSemaphore.Share> shares = ConcurrentHashMap.newKeySet();

  @PostConstruct
  void start() {
    arrivals.whileSuspended(() -> shares.forEach(ByteSemaphore.Share::endWait));
  }

  /** The result of one attempt of a receive. */
  public interface Result {
    /** Returns the memory without which the receive has got nothing, or 0. */
    int neededMemory();

    boolean hasMessages();
  }

  /**
   * Returns a result, or else that of a second attempt with the memory that the first one needs. If
   * the second one gets messages, the client holds the memory. The stage fails with OVERLOADED if
   * the wait for the memory is too long, or if the server is suspended.
   *
   * @param attempt gets the bytes of its memory. It runs later, so it must check the grants again
   */
  public <R extends Result> CompletionStage<R> orAgain(
      R first, WaitingClient client, IntFunction<CompletionStage<R>> attempt) {
    int bytes = first.neededMemory();
    if (bytes == 0) {
      return CompletableFuture.completedStage(first);
    }
    Function<Object, CompletionStage<R>> again =
        turn -> {
          client.authenticate();
          return attempt.apply(bytes);
        };
    if (bytes == PageLimit.SLOW_RECEIVE) {
      return CompletableFuture.completedStage(first)
          .thenComposeAsync(again, client.executor(executor))
          .exceptionallyCompose(LongPollRunner::unavailableIfStopping)
          .thenCompose(second -> orAgain(second, client, attempt));
    }
    ByteSemaphore.Share share = memory.outgoing().ask(bytes);
    shares.add(share);
    return share
        .granted()
        .thenComposeAsync(again, client.executor(executor))
        .whenComplete(
            (result, failure) -> {
              shares.remove(share);
              if (failure == null && result.hasMessages()) {
                client.holds(share::release);
              } else {
                share.release();
              }
            })
        .exceptionallyCompose(LongPollRunner::unavailableIfStopping);
  }
}

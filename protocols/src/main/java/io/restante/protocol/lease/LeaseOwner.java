package io.restante.protocol.lease;

import io.restante.access.Caller;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.platform.time.Ticker;
import io.restante.protocol.ErrorConditions;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * An AMQP connection or a consumer of the resource adapter that holds leases. All its work runs on
 * its serial executor.
 */
public interface LeaseOwner {

  /** The pause before a failed command is repeated. */
  Duration RETRY_DELAY = Duration.ofMillis(500);

  /** Returns the caller without a check, to give back what it holds. */
  Caller owner();

  /** Returns the executor that runs the work of this owner, one task at a time. */
  Executor executor();

  /** Runs a task on the serial executor after a time, also if the owner has ended. */
  void later(Duration delay, Runnable task);

  /** Returns the time of the {@link Ticker}. */
  long now();

  /** Returns true if a time has passed since a value of {@link #now}. */
  default boolean isOver(Duration time, long since) {
    return now() - since >= time.toNanos();
  }

  /** Returns true if the consumer has settled nothing for so long that its leases should expire. */
  default boolean isStuck(long lastProgress) {
    return isOver(ConsumerLeases.STUCK_CONSUMER_TIMEOUT, lastProgress);
  }

  /** Calls a service. Its result or its refusal arrives on the serial executor, as another task. */
  default <T> void call(Supplier<CompletionStage<T>> service, Consumer<RequestDecision<T>> then) {
    CompletionStage<T> stage;
    try {
      stage = service.get();
    } catch (RuntimeException failure) {
      stage = CompletableFuture.failedStage(failure);
    }
    stage.whenComplete(
        (result, failure) ->
            executor()
                .execute(
                    () ->
                        then.accept(
                            failure == null
                                ? RequestDecision.of(result)
                                : RequestDecision.refused(ErrorConditions.refusal(failure)))));
  }
}

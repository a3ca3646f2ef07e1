package io.restante.amqp.link;

import io.restante.access.Caller;
import io.restante.amqp.Conditions;
import io.restante.amqp.Memory;
import io.restante.pipeline.Decision;
import io.restante.time.Ticker;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.qpid.proton.amqp.transport.ErrorCondition;

/** The connection of a link. */
public interface Peer {
  Shared shared();

  Memory memory();

  /**
   * Returns the caller after a check of its token. If the token has ended, closes the connection.
   *
   * @throws RestanteException if the token has ended, or cannot be checked
   */
  Caller caller();

  /** Returns the caller without a check, to give back what it holds. */
  Caller owner();

  /** Returns the product and the version that the client has named, or null. */
  String client();

  /** Returns the executor that runs the work of this connection, one task at a time. */
  Executor strand();

  /** Runs a task on the strand after a time, also if the connection has ended. */
  void later(Duration delay, Runnable task);

  /** Closes the connection. Its unsettled messages are treated as after a break. */
  void fail(ErrorCondition error);

  /** Returns the time of the {@link Ticker}. */
  default long now() {
    return shared().ticker().nanos();
  }

  /** Returns true if a time has passed since a value of {@link #now}. */
  default boolean isOver(Duration time, long since) {
    return now() - since >= time.toNanos();
  }

  /** Calls a service. Its result or its refusal arrives on the strand, as another task. */
  default <T> void call(Supplier<CompletionStage<T>> service, Consumer<Decision<T>> then) {
    CompletionStage<T> stage;
    try {
      stage = service.get();
    } catch (RuntimeException failure) {
      stage = CompletableFuture.failedStage(failure);
    }
    stage.whenComplete(
        (result, failure) ->
            strand()
                .execute(
                    () ->
                        then.accept(
                            failure == null
                                ? Decision.of(result)
                                : Decision.refused(Conditions.refusal(failure)))));
  }
}

package io.restante.adapter;

import io.restante.engine.pipeline.RequestDecision;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.time.Deadline;
import io.restante.protocol.ErrorConditions;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Blocks a thread until a command completes, but not beyond a deadline. */
public final class BoundedWait {

  private BoundedWait() {}

  /** Returns the outcome of a command. It is unknown if the wait ends first. */
  public static <T> RequestDecision<T> decision(CompletionStage<T> command, Deadline deadline) {
    try {
      return RequestDecision.of(
          command.toCompletableFuture().get(deadline.millis(), TimeUnit.MILLISECONDS));
    } catch (ExecutionException failure) {
      return RequestDecision.refused(ErrorConditions.refusal(failure.getCause()));
    } catch (TimeoutException late) {
      return unknown("The database did not answer in time, so the change may be stored.");
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return unknown("The thread was interrupted, so the change may be stored.");
    }
  }

  private static <T> RequestDecision<T> unknown(String why) {
    return RequestDecision.refused(new RestanteException(ErrorCode.UNKNOWN_OUTCOME, why));
  }
}

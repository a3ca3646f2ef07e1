package io.restante.adapter;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.pipeline.Decision;
import io.restante.protocol.Conditions;
import io.restante.time.Deadline;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The waits of the threads of applications. Each has a limit. */
final class Waits {

  private Waits() {}

  /** Returns the outcome of a command. It is unknown if the wait ends first. */
  static <T> Decision<T> decision(CompletionStage<T> command, Deadline deadline) {
    try {
      return Decision.of(
          command.toCompletableFuture().get(deadline.millis(), TimeUnit.MILLISECONDS));
    } catch (ExecutionException failure) {
      return Decision.refused(Conditions.refusal(failure.getCause()));
    } catch (TimeoutException late) {
      return unknown("The database did not answer in time, so the change may be stored.");
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return unknown("The thread was interrupted, so the change may be stored.");
    }
  }

  private static <T> Decision<T> unknown(String why) {
    return Decision.refused(new RestanteException(ErrorCode.UNKNOWN_OUTCOME, why));
  }
}

package io.restante.transfer;

import io.restante.command.Command;
import io.restante.command.CommandBus;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.queue.service.ReceiveCommand;
import io.restante.time.Ticker;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionException;

/** Runs the commands of a batch in its source queue, and waits for their commits. */
@ApplicationScoped
class SourceCommands {
  private static final Set<ErrorCode> TRANSIENT =
      Set.of(ErrorCode.OVERLOADED, ErrorCode.UNAVAILABLE, ErrorCode.UNKNOWN_OUTCOME);
  private static final long FIRST_PAUSE_MILLIS = 50;
  private static final long LONGEST_PAUSE_MILLIS = 1_000;

  @Inject private CommandBus bus;
  @Inject private Ticker ticker;

  ReceiveCommand.Received receive(ReceiveCommand command) {
    return commit(command);
  }

  /**
   * Settles a batch. After a transient failure, repeats the command for the length of a lease,
   * because a lease that expires costs an attempt. A lease is settled only once, so a repetition is
   * safe.
   */
  List<SendResult.Outcome> settle(SettleBatchCommand command, Duration lease) {
    long began = ticker.nanos();
    for (long millis = FIRST_PAUSE_MILLIS; ; millis = Math.min(2 * millis, LONGEST_PAUSE_MILLIS)) {
      try {
        return commit(command);
      } catch (CompletionException failure) {
        if (!isTransient(failure) || ticker.nanos() - began > lease.toNanos() || !pause(millis)) {
          throw failure;
        }
      }
    }
  }

  private static boolean isTransient(CompletionException failure) {
    return failure.getCause() instanceof RestanteException refusal
        && TRANSIENT.contains(refusal.code());
  }

  /** Returns false if the node stops. */
  private static boolean pause(long millis) {
    try {
      Thread.sleep(millis);
      return true;
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private <T> T commit(Command<T> command) {
    return bus.run(command).toCompletableFuture().join().outcome();
  }
}

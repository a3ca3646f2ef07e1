package io.restante.scheduling.due;

import io.restante.engine.command.Command;
import io.restante.engine.command.CommandBus;
import io.restante.engine.command.CommandTransaction;
import io.restante.engine.idempotency.WriteAnswer;
import io.restante.platform.dispatch.DispatchGate;
import io.restante.platform.time.ServerClock;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jboss.logging.Logger;

/**
 * Gives a {@link DueLoop} the services of this node: the due rows, the clock, the dispatch state
 * and the command bus.
 */
@ApplicationScoped
class DueLoopContext {
  // The category is released, so it differs from the name of the class.
  private static final Logger LOG = Logger.getLogger("io.restante.due.DueNode");
  private static final Duration MAX_CLOCK_SKEW = Duration.ofSeconds(2);

  private final AtomicBoolean wasRight = new AtomicBoolean(true);

  @Inject private DueRows rows;
  @Inject private CommandBus bus;
  @Inject private CommandTransaction transaction;
  @Inject private Clock clock;
  @Inject private ServerClock ownClock;
  @Inject private DispatchGate gate;

  DueRows rows() {
    return rows;
  }

  Instant now() {
    return clock.instant();
  }

  /** Returns false if the installation is paused or restored. */
  boolean dispatches() {
    return gate.isRunning();
  }

  /**
   * Runs a command in the lane of its target. A command without a target waits for no lock, and
   * runs on this thread.
   */
  CompletionStage<Boolean> run(Command<Boolean> command) {
    if (!dispatches()) {
      return CompletableFuture.completedStage(false);
    }
    return command.resources().isEmpty()
        ? CompletableFuture.completedStage(transaction.runWithCaller(command))
        : bus.run(command).thenApply(WriteAnswer::outcome);
  }

  /** Returns false if this node would send too early, or would skip occurrences as late. */
  boolean hasRightClock() {
    if (ownClock.isAdjustable()) {
      return true;
    }
    Clock own = ownClock.clock();
    Instant earliest = own.instant().minus(MAX_CLOCK_SKEW);
    Instant database = rows.now();
    boolean isRight =
        !database.isBefore(earliest) && !database.isAfter(own.instant().plus(MAX_CLOCK_SKEW));
    if (wasRight.getAndSet(isRight) && !isRight) {
      LOG.errorf(
          "The clock of this node differs from that of the database by %d s. The node leaves"
              + " schedules and deadlines to other nodes until the clocks agree.",
          Duration.between(database, own.instant()).toSeconds());
    }
    return isRight;
  }
}

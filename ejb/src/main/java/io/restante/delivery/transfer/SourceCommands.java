package io.restante.delivery.transfer;

import io.restante.engine.command.Command;
import io.restante.engine.command.CommandBus;
import io.restante.platform.backoff.SettlementRetry;
import io.restante.platform.time.Ticker;
import io.restante.queue.service.ReceiveCommand;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;

/** Runs the commands of a batch in its source queue, and waits for their commits. */
@ApplicationScoped
class SourceCommands {
  @Inject private CommandBus bus;
  @Inject private Ticker ticker;

  ReceiveCommand.Received receive(ReceiveCommand command) {
    return commit(command);
  }

  List<SendResult.Outcome> settle(SettleBatchCommand command, Duration lease) {
    return SettlementRetry.repeat(() -> commit(command), lease, ticker);
  }

  private <T> T commit(Command<T> command) {
    return bus.run(command).toCompletableFuture().join().outcome();
  }
}

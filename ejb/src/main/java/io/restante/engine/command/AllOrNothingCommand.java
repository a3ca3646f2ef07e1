package io.restante.engine.command;

import io.restante.engine.pipeline.RequestDecision;
import java.util.List;

/**
 * A command for several items in a transaction of its caller. If an item is refused, the command
 * throws the refusal, and the transaction is rolled back.
 */
public record AllOrNothingCommand<T>(ItemsCommand<T> command)
    implements DelegatingCommand<List<T>> {
  @Override
  public List<T> execute(UnitOfWork work) {
    return command.execute(work).stream().map(RequestDecision::require).toList();
  }
}

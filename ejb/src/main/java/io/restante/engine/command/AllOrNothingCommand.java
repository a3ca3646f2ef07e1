package io.restante.engine.command;

import io.restante.engine.pipeline.RequestDecision;
import java.util.List;

/**
 * Runs a command for several items in its caller's transaction, so that all items succeed or none.
 * If an item is refused, the command throws the refusal, and the transaction is rolled back.
 */
public record AllOrNothingCommand<T>(ItemsCommand<T> command)
    implements DelegatingCommand<List<T>> {
  @Override
  public List<T> execute(UnitOfWork work) {
    return command.execute(work).stream().map(RequestDecision::require).toList();
  }
}

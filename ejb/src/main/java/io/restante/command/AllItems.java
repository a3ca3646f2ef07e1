package io.restante.command;

import io.restante.pipeline.Decision;
import java.util.List;

/**
 * A command for several items in a transaction of its caller. If an item is refused, the command
 * throws the refusal, and the transaction is rolled back.
 */
public record AllItems<T>(ItemsCommand<T> command) implements Delegating<List<T>> {
  @Override
  public List<T> execute(UnitOfWork work) {
    return command.execute(work).stream().map(Decision::require).toList();
  }
}

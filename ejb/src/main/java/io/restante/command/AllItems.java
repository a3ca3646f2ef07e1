package io.restante.command;

import io.restante.pipeline.Decision;
import io.restante.pipeline.RequestSize;
import io.restante.resource.ResourceId;
import java.util.Collection;
import java.util.List;

/**
 * A command for several items in a transaction of its caller. If an item is refused, the command
 * throws the refusal, and the transaction is rolled back.
 */
public record AllItems<T>(ItemsCommand<T> command) implements Command<List<T>> {
  /** Throws the first refusal that is clear before the transaction. */
  public void requireNotRefused() {
    command.refusals().forEach(Decision::require);
  }

  @Override
  public Collection<ResourceId> resources() {
    return command.resources();
  }

  @Override
  public RequestSize size() {
    return command.size();
  }

  @Override
  public void announce(UnitOfWork work) {
    command.announce(work);
  }

  @Override
  public List<T> execute(UnitOfWork work) {
    return command.execute(work).stream().map(Decision::require).toList();
  }
}

package io.restante.command;

import io.restante.pipeline.Decision;
import java.util.List;

/** A command for one item. A refusal is its outcome, so that it can be stored for retries. */
public interface SingleItem<T> extends ItemsCommand<T> {
  /** Runs the command as {@link Command#execute} describes it. */
  T decide(UnitOfWork work);

  @Override
  default List<Decision<T>> refusals() {
    return List.of(Decision.of(null));
  }

  @Override
  default List<Decision<T>> execute(UnitOfWork work) {
    return List.of(Decision.from(() -> decide(work)));
  }

  @Override
  default boolean isDecided(List<Decision<T>> outcome) {
    return outcome.get(0).isFinal();
  }
}

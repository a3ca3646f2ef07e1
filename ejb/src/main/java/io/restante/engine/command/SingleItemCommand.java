package io.restante.engine.command;

import io.restante.engine.pipeline.RequestDecision;
import java.util.List;

/** A command for one item. A refusal is its outcome, so that it can be stored for retries. */
public interface SingleItemCommand<T> extends ItemsCommand<T> {
  /** Runs the command as {@link Command#execute} describes it. */
  T decide(UnitOfWork work);

  @Override
  default List<RequestDecision<T>> refusals() {
    return List.of(RequestDecision.of(null));
  }

  @Override
  default List<RequestDecision<T>> execute(UnitOfWork work) {
    return List.of(RequestDecision.from(() -> decide(work)));
  }

  @Override
  default boolean isDecided(List<RequestDecision<T>> outcome) {
    return outcome.get(0).isFinal();
  }
}

package io.restante.engine.command;

import io.restante.engine.pipeline.RequestDecision;
import java.util.List;

/** A command for several items. Each has its own result. */
public interface ItemsCommand<T> extends Command<List<RequestDecision<T>>> {
  /**
   * Returns, for each item, the refusal that was clear before the transaction. The others have
   * neither a result nor a refusal.
   */
  List<RequestDecision<T>> refusals();

  /** Throws the first refusal that is clear before the transaction. */
  default void requireNotRefused() {
    refusals().forEach(RequestDecision::require);
  }
}

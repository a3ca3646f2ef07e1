package io.restante.engine.command;

import io.restante.engine.pipeline.RequestSize;
import io.restante.engine.resource.ResourceId;
import java.util.Collection;

/**
 * Wraps another command to check or convert its outcome. It locks and reads the same rows as that
 * command.
 */
public interface DelegatingCommand<T> extends Command<T> {
  ItemsCommand<?> command();

  /** Throws the first refusal that is clear before the transaction. */
  default void requireNotRefused() {
    command().requireNotRefused();
  }

  @Override
  default Collection<ResourceId> resources() {
    return command().resources();
  }

  @Override
  default RequestSize size() {
    return command().size();
  }

  @Override
  default void declare(UnitOfWork work) {
    command().declare(work);
  }

  @Override
  default boolean usesDeleted(UnitOfWork work) {
    return command().usesDeleted(work);
  }

  @Override
  default boolean isLarge() {
    return command().isLarge();
  }
}

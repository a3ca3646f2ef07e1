package io.restante.engine.command;

import io.restante.engine.idempotency.ReplayOptions;
import io.restante.engine.pipeline.RequestSize;
import io.restante.engine.resource.ResourceId;
import io.restante.error.RestanteException;
import io.restante.platform.dispatch.DispatchState;
import java.util.Collection;
import java.util.Optional;

/** A wrapper that behaves as its command does, except in the methods that it overrides. */
interface ForwardingCommand<T> extends Command<T> {
  Command<T> command();

  @Override
  default Phase phase() {
    return command().phase();
  }

  @Override
  default Optional<RestanteException> refusalIn(DispatchState state) {
    return command().refusalIn(state);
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
  default boolean isLarge() {
    return command().isLarge();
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
  default T execute(UnitOfWork work) {
    return command().execute(work);
  }

  @Override
  default boolean waitsForLocks() {
    return command().waitsForLocks();
  }

  @Override
  default boolean needsFlush() {
    return command().needsFlush();
  }

  @Override
  default Optional<ReplayOptions<T>> replay() {
    return command().replay();
  }

  @Override
  default boolean isDecided(T outcome) {
    return command().isDecided(outcome);
  }
}

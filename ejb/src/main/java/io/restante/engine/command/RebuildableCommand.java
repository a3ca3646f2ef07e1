package io.restante.engine.command;

import java.util.Optional;
import java.util.function.Supplier;

/**
 * A command for the caller's transaction that is built once more if one of its resources was
 * deleted, because a new resource may have the name. The caller could not repeat the command
 * itself: a refusal marks its transaction for rollback.
 *
 * @param factory checks the grants, looks the names up, and returns the command
 */
public record RebuildableCommand<T>(Command<T> command, Supplier<? extends Command<T>> factory)
    implements ForwardingCommand<T> {
  public static <T> Command<T> of(Supplier<? extends Command<T>> factory) {
    return new RebuildableCommand<>(factory.get(), factory);
  }

  @Override
  public Optional<Command<T>> rebuilt(UnitOfWork work) {
    return usesDeleted(work) ? Optional.of(factory.get()) : Optional.empty();
  }
}

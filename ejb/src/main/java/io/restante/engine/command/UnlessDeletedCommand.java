package io.restante.engine.command;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;

/**
 * Runs a command of a batch only if all its resources exist. Otherwise the command would store some
 * of its items, and could not be built and run again.
 */
record UnlessDeletedCommand<T>(Command<T> command) implements ForwardingCommand<T> {
  /** The refusal of a command that has not run. It never reaches the caller. */
  static final class DeletedResourceException extends RestanteException {
    private static final long serialVersionUID = 1L;

    private DeletedResourceException() {
      super(ErrorCode.NOT_FOUND, "The resource was deleted.");
    }
  }

  @Override
  public T execute(UnitOfWork work) {
    if (usesDeleted(work)) {
      throw new DeletedResourceException();
    }
    return command.execute(work);
  }
}

package io.restante.engine.prepared;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import java.time.Duration;

/**
 * Refuses a send for now, because a {@link PreparedCommit} has a message with the same id. Only the
 * outcome of that commit tells whether the send is a duplicate.
 */
public final class ReservedIdException extends RestanteException {
  private static final long serialVersionUID = 1L;

  ReservedIdException() {
    super(
        ErrorCode.UNAVAILABLE,
        "The transaction of an application is committing a message with this id. Nothing was changed. Try again.",
        Duration.ofSeconds(1));
  }
}

package io.restante.engine.prepared;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import java.time.Duration;

/**
 * A prepared commit has the id of a message. Only its decision tells whether that is a duplicate.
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

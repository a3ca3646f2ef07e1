package io.restante.queue.message;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import java.time.Duration;

/**
 * Another transaction has locked the row of a leased message, usually to acknowledge it. The
 * request has changed nothing, and can be repeated.
 */
public final class MessageBusyException extends RestanteException {
  private static final long serialVersionUID = 1L;

  public MessageBusyException() {
    super(
        ErrorCode.UNAVAILABLE,
        "The transaction of an application is acknowledging this message. Nothing was changed. Try again.",
        Duration.ofSeconds(1));
  }
}

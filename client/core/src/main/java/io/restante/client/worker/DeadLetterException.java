package io.restante.client.worker;

import java.util.Objects;

/**
 * Thrown by the handler of a queue or group to park its message at once, because no attempt can
 * succeed.
 */
public final class DeadLetterException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** Creates the exception with a reason that administrators see, such as {@code UNKNOWN_ITEM}. */
  public DeadLetterException(String reason) {
    this(reason, null);
  }

  public DeadLetterException(String reason, Throwable cause) {
    super(Objects.requireNonNull(reason), cause);
  }

  public String reason() {
    return getMessage();
  }
}

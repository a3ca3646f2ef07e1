package io.restante.client.worker;

/**
 * Thrown by the handler of a queue or group to give its message back. The attempt does not count,
 * and the message is ready at once.
 */
public final class ReleaseException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public ReleaseException() {
    super("The handler releases its message.");
  }
}

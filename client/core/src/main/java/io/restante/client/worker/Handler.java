package io.restante.client.worker;

/**
 * The application's code for one message, event or envelope. After a crash, it may get the same one
 * again.
 */
@FunctionalInterface
public interface Handler<T> {
  /**
   * Handles a message. If this method returns, the message is done. If it throws, the attempt has
   * failed.
   */
  void handle(T message) throws Exception;
}

package io.restante.client.session;

/** Gets one message at a time, and the messages of each sender in the order of their arrival. */
@FunctionalInterface
public interface SecureMessageHandler {
  /**
   * Applies a message, and commits or discards it. Without a decision, the message stays pending.
   * If the handler throws, it gets the message again after 1 second, doubled up to 5 minutes.
   */
  void handle(SecureMessage message) throws Exception;
}

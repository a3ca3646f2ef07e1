package io.restante.queue.message;

import io.restante.queue.QueuePolicy;

/**
 * The ordering key that a queue with strict order gives to a message without one.
 *
 * @param isGroup whether the messages with this key belong together, and so must keep their order
 */
public record DefaultKey(String key, boolean isGroup) {
  /** The key of JMS messages and moved dead letters that belong to no group. */
  public static final DefaultKey NO_GROUP = new DefaultKey("default", false);

  public static DefaultKey ofGroup(String key) {
    return new DefaultKey(key, true);
  }

  /** Returns the key in a queue with strict order, or null if the message needs none there. */
  String in(QueuePolicy policy) {
    return isGroup || MessageTerms.requiresKey(policy) ? key : null;
  }
}

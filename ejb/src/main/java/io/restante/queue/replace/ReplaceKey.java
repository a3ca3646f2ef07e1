package io.restante.queue.replace;

import io.restante.queue.message.QueueMessage;

/**
 * The key by which a newer message replaces a waiting one in its queue, as in a last-value queue.
 */
public record ReplaceKey(long queueId, String key) {
  static ReplaceKey of(QueueMessage message) {
    return new ReplaceKey(message.key().queueId(), message.replacement().key());
  }
}

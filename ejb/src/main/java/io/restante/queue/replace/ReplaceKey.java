package io.restante.queue.replace;

import io.restante.queue.message.QueueMessage;

/** A replace key in its queue. */
public record ReplaceKey(long queueId, String key) {
  static ReplaceKey of(QueueMessage message) {
    return new ReplaceKey(message.key().queueId(), message.replacement().key());
  }
}

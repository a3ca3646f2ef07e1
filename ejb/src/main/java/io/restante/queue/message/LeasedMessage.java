package io.restante.queue.message;

import io.restante.engine.body.MessageBody;

/** A message that a receive has leased, with its decrypted body. */
public record LeasedMessage(QueueMessage message, MessageBody body) {
  public LeasedMessage {
    body = message.delivered(body);
  }
}

package io.restante.queue.message;

import io.restante.engine.body.MessageBody;

/** A message as it was leased, and its body. */
public record LeasedMessage(QueueMessage message, MessageBody body) {
  public LeasedMessage {
    body = message.delivered(body);
  }
}

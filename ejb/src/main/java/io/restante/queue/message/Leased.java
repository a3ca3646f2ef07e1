package io.restante.queue.message;

import io.restante.body.MessageBody;

/** A message as it was leased, and its body. */
public record Leased(QueueMessage message, MessageBody body) {
  public Leased {
    body = message.delivered(body);
  }
}

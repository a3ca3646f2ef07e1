package io.restante.bench.queue;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A connection to a broker's queue, which can also send without waiting. It may not wait for the
 * broker after an acknowledgement. Not thread-safe.
 */
interface StreamSession extends QueueSession {
  /** Starts to send a message. The result completes when the message is durable. */
  CompletableFuture<Void> send(byte[] content);

  /** Receives a message and acknowledges it. Returns its body, or nothing if none arrives soon. */
  Optional<byte[]> take();

  @Override
  default int receiveAndAck(int limit) {
    if (limit != 1) {
      throw new IllegalArgumentException("This system receives one message at a time.");
    }
    Optional<byte[]> body = take();
    body.ifPresent(StreamSession::checkLength);
    return body.isPresent() ? 1 : 0;
  }

  /** Fails unless a body has the length of all bodies that are sent. */
  static void checkLength(byte[] body) {
    if (body.length != QueueSystem.TEXT.length()) {
      throw new IllegalStateException("A body was cut.");
    }
  }
}

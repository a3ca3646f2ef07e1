package io.restante.bench.queue;

/** A connection to a queue of one of the systems. Not thread-safe. */
interface QueueSession extends AutoCloseable {
  /** Stores a message. It is durable when this method returns. */
  void enqueue();

  /**
   * Receives messages, which no other session gets, and acknowledges them. The acknowledgement is
   * durable when this method returns.
   *
   * @param limit the greatest number of messages
   * @return the number of messages, 0 if the queue is empty
   */
  int receiveAndAck(int limit);

  @Override
  void close();
}

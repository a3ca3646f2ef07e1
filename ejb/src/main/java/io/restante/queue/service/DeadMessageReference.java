package io.restante.queue.service;

import io.restante.engine.outbox.DeadLetterReference;
import io.restante.queue.message.QueueMessage;
import io.restante.queue.store.QueueEntry;

/** Builds the reference to a dead letter of a queue, which administrators of the broker see. */
public final class DeadMessageReference {
  /** The kind of the reference. The name of the broker's queue ends with it. */
  public static final String KIND = "queue";

  /** The reason if the consumer gave none. */
  private static final String FAILED = "FAILED";

  private DeadMessageReference() {}

  /** Returns the reference to the present generation of a message. */
  static DeadLetterReference reference(QueueEntry queue, QueueMessage message) {
    return new DeadLetterReference(
        KIND,
        queue.address().domain(),
        queue.address().resource(),
        message.messageId(),
        queue.id(),
        message.generation(),
        message.reason() == null ? FAILED : message.reason(),
        message.attempts(),
        message.enqueuedAt());
  }
}

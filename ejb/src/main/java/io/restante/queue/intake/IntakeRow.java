package io.restante.queue.intake;

import io.restante.engine.body.EncryptedBody;
import io.restante.engine.resource.MessageVolume;
import io.restante.queue.message.MessageKey;
import io.restante.queue.message.MessageTerms;
import io.restante.queue.message.QueueMessage;
import java.time.Instant;

/**
 * A sent message that waits in the staging table of {@link IntakeStore} until it is moved into its
 * queue. It has no ordering key, no replace key and no origin.
 *
 * @param number its place among the messages of its node
 * @param body null if it was too large to be read with other rows
 */
public record IntakeRow(
    long queueId, long number, Instant sentAt, MessageTerms terms, EncryptedBody body) {
  public String messageId() {
    return terms.messageId();
  }

  public MessageVolume amount() {
    return new MessageVolume(1, terms.bytes());
  }

  /** Returns the message for readers. It has no sequence yet. */
  public QueueMessage shown() {
    return QueueMessage.of(new MessageKey(queueId, 0), terms, sentAt);
  }

  IntakeRow with(String id, EncryptedBody encrypted) {
    return new IntakeRow(queueId, number, sentAt, terms.withId(id), encrypted);
  }
}

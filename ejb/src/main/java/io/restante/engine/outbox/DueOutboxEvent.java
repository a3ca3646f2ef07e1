package io.restante.engine.outbox;

/**
 * An immutable copy of an unfinished outbox event, for its publisher and its consumer.
 *
 * @param subjectId the id of the subject, such as a mailbox
 * @param detail the JSON of the intent
 */
public record DueOutboxEvent(long id, OutboxEventType type, long subjectId, String detail) {
  public boolean isBroadcast() {
    return detail.equals(OutboxIntent.BROADCAST);
  }
}

package io.restante.engine.outbox;

/**
 * An outbox event that is to be carried out.
 *
 * @param subjectId the id of the subject, such as a mailbox
 * @param detail the JSON of the intent
 */
public record DueOutboxEvent(long id, EventType type, long subjectId, String detail) {}

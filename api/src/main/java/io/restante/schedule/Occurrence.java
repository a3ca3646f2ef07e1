package io.restante.schedule;

import java.time.OffsetDateTime;

/**
 * An occurrence of a schedule.
 *
 * @param dueAt its time, with the offset of the schedule's time zone
 * @param messageId the id of its message, envelope or event
 * @param moved whether a clock change has moved it
 */
public record Occurrence(OffsetDateTime dueAt, String messageId, boolean moved) {}

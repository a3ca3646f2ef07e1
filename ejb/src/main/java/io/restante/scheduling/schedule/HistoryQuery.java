package io.restante.scheduling.schedule;

import java.time.Instant;

/**
 * The request for a page of a schedule's history.
 *
 * @param from the earliest {@code dueAt}, or null
 * @param to the first {@code dueAt} that is left out, or null
 * @param outcome null for all
 * @param cursor null for the first page
 */
public record HistoryQuery(
    Instant from, Instant to, HistoryEntry.Outcome outcome, String cursor, int limit) {}

package io.restante.inbox;

/**
 * The numbers of records that {@link InboxPurge#purge} deleted.
 *
 * @param completed completed messages
 * @param abandoned open messages without a failure
 * @param incomplete open messages with failures
 * @param dead dead messages
 */
public record InboxPurgeReport(int completed, int abandoned, int incomplete, int dead) {}

package io.restante.topic.store;

/**
 * A position up to which a topic can be truncated, with the totals that result.
 *
 * @param last the last event that is removed
 * @param latest the totals of the topic's latest events afterwards
 */
public record TruncationPoint(EventTotals last, LatestEventTotals latest) {}

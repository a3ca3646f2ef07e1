package io.restante.topic.store;

/**
 * The removal of all events up to a position from a topic.
 *
 * @param last the last event that is removed
 * @param latest the totals of the topic's latest events afterwards
 */
public record TruncationPoint(EventTotals last, LatestEventTotals latest) {}

package io.restante.engine.outbox;

import java.time.Instant;
import java.util.List;
import java.util.Set;

/** Ends due events of one type before they are published, if they have nothing to do yet. */
public interface OutboxFilter {
  /**
   * The events that are not published.
   *
   * @param needless the ids of the events to delete
   * @param replacements the events that do their work later
   */
  record Decision(Set<Long> needless, List<OutboxIntent> replacements) {}

  OutboxEventType type();

  /**
   * Decides in the transaction that has locked the events. All transactions that have relied on
   * them are committed. Must take no locks.
   */
  Decision decide(List<DueOutboxEvent> events, Instant now);
}

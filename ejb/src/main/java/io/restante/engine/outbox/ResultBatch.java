package io.restante.engine.outbox;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/**
 * Applies results to locked events in their order, and collects what the transaction must write.
 */
final class ResultBatch {
  private final Map<Long, OutboxEvent> locked = new HashMap<>();
  private final Set<String> waitingKeys;
  private final Instant now;
  private final Map<Long, OutboxEvent> changed = new TreeMap<>();
  private final Map<String, Instant> broughtForward = new TreeMap<>();
  private final List<OutboxIntent> replacements = new ArrayList<>();

  /**
   * @param waitingKeys those keys of the results with which a locked event waits
   */
  ResultBatch(Collection<OutboxEvent> events, Set<String> waitingKeys, Instant now) {
    events.forEach(event -> locked.put(event.id(), event));
    this.waitingKeys = new HashSet<>(waitingKeys);
    this.now = now;
  }

  void apply(AttemptResult result) {
    OutboxEvent event = locked.get(result.eventId());
    if (event != null && event.isOpen()) {
      result.applyTo(event, this);
      changed.put(event.id(), event);
    }
  }

  Instant now() {
    return now;
  }

  void replace(OutboxEvent event, OutboxIntent next) {
    event.done(now);
    replacements.add(next);
  }

  /**
   * Lets an event wait with a key. If another one does, that one takes over the work.
   *
   * @param latest the other event must be due by this time
   */
  void waitOrMerge(OutboxEvent event, String key, Instant latest, Runnable wait) {
    if (waitingKeys.add(key)) {
      wait.run();
    } else {
      broughtForward.merge(key, latest, BinaryOperator.minBy(Comparator.naturalOrder()));
      event.done(now);
    }
  }

  /** Returns the events that have had a result, by ascending id. */
  Collection<OutboxEvent> changed() {
    return changed.values();
  }

  /** Returns by which time the event with each key must be due. */
  Map<String, Instant> broughtForward() {
    return broughtForward;
  }

  List<OutboxIntent> replacements() {
    return replacements;
  }
}

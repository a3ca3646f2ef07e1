package io.restante.topic.group.store;

import io.restante.topic.store.JpaEventStore;
import io.restante.topic.store.StoredEvent;
import java.util.List;

/**
 * All events of a topic in a range of positions, without their bodies.
 *
 * @param first the first position
 * @param end the position after the last one
 */
public record EventRun(long topicId, long first, long end, List<StoredEvent> events) {

  /** Reads the first events of a range. */
  public static EventRun read(JpaEventStore store, JpaEventStore.Range range, int limit) {
    List<StoredEvent> events =
        range.first() < range.end() ? store.withoutBodies(range, limit) : List.of();
    long end = events.size() < limit ? range.end() : events.get(limit - 1).position() + 1;
    return new EventRun(range.topicId(), range.first(), end, events);
  }

  public boolean contains(long topic, long position) {
    return topic == topicId && position >= first && position < end;
  }

  public boolean hasGaps() {
    return events.size() < end - first;
  }
}

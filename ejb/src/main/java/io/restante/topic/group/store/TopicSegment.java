package io.restante.topic.group.store;

import io.restante.topic.store.EventStore;
import io.restante.topic.store.StoredEvent;
import java.util.List;

/**
 * All events of a topic in a range of positions, without their bodies.
 *
 * @param first the first position
 * @param end the position after the last one
 */
public record TopicSegment(long topicId, long first, long end, List<StoredEvent> events) {

  /**
   * Reads the first events of a range. The segment ends before events that the read did not see.
   */
  public static TopicSegment read(EventStore store, EventStore.Range range, int limit) {
    EventStore.Slice slice = store.read(range, limit, -1);
    return new TopicSegment(
        range.topicId(),
        range.first(),
        slice.end(),
        slice.found().stream().map(EventStore.EventWithBody::event).toList());
  }

  public boolean contains(long topic, long position) {
    return topic == topicId && position >= first && position < end;
  }

  public boolean hasGaps() {
    return events.size() < end - first;
  }
}

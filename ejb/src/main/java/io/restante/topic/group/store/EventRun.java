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
public record EventRun(long topicId, long first, long end, List<StoredEvent> events) {

  /** Reads the first events of a range. The run ends before events that the read did not see. */
  public static EventRun read(EventStore store, EventStore.Range range, int limit) {
    EventStore.Slice slice = store.read(range, limit, -1);
    return new EventRun(
        range.topicId(),
        range.first(),
        slice.end(),
        slice.found().stream().map(EventStore.Found::event).toList());
  }

  public boolean contains(long topic, long position) {
    return topic == topicId && position >= first && position < end;
  }

  public boolean hasGaps() {
    return events.size() < end - first;
  }
}

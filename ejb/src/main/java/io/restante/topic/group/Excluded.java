package io.restante.topic.group;

import io.restante.topic.EventFilter;
import io.restante.topic.group.store.EventRun;
import io.restante.topic.group.store.GroupProgress;
import io.restante.topic.store.StoredEvent;

/**
 * Events that the filter of a group excludes. They were examined without a lock, for many groups at
 * once.
 *
 * @param generation the generation of the group that has this filter
 * @param after the position before the first event
 * @param through the position of the last event
 */
public record Excluded(long generation, EventFilter filter, long after, long through) {

  /** Returns an empty range after the last event that a group has examined. */
  public static Excluded none(GroupProgress progress, EventFilter filter) {
    long issued = progress.window().issued();
    return new Excluded(progress.generation(), filter, issued, issued);
  }

  /**
   * Extends the range up to the next event that the filter selects. Events that begin after a gap
   * extend nothing.
   */
  public Excluded extend(EventRun next) {
    if (next.first() > through + 1) {
      return this;
    }
    long end =
        next.events().stream()
            .filter(event -> event.position() > through && event.matches(filter))
            .mapToLong(StoredEvent::position)
            .findFirst()
            .orElse(next.end());
    return new Excluded(generation, filter, after, Math.max(through, end - 1));
  }

  /** Returns true if the range reaches the end of these events. */
  public boolean covers(EventRun events) {
    return through >= events.end() - 1;
  }
}

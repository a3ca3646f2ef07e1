package io.restante.test.topic;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * A simple model of a topic, in memory. {@link TopicModelIT} compares the real topic with it. The
 * answers are error codes, {@link #OK} or {@link #DUPLICATE}.
 */
final class ModelTopic {

  static final String OK = "OK";
  static final String DUPLICATE = "DUPLICATE";

  /** The events by their ids, in the order of their positions, also those that were removed. */
  private final Map<String, Event> events = new LinkedHashMap<>();

  private final LongSupplier actualFirst;
  private Settings settings;
  private Instant now;
  private Instant lastPublishedAt = Instant.EPOCH;
  private boolean paused;
  private long first = 1;

  /**
   * Creates an empty topic.
   *
   * @param actualFirst reads the first position of the real topic. The model does not know exactly
   *     how many events {@code DROP_OLDEST} removes
   */
  ModelTopic(Settings settings, Instant now, LongSupplier actualFirst) {
    this.settings = settings;
    this.now = now;
    this.actualFirst = actualFirst;
  }

  record Settings(
      int maxEvents,
      int maxBytes,
      int payloadLimit,
      boolean dropsOldest,
      int retainSeconds,
      boolean latestPerKey) {}

  /**
   * The content of an event.
   *
   * @param key null if the event has none
   */
  record Content(String type, String key, int bytes) {}

  /** The expectations of a publisher. Each field is null if the event has none. */
  record Expected(Long keyPosition, Integer generation) {
    static final Expected NOTHING = new Expected(null, null);
  }

  record Event(String id, Content content, long position, Instant publishedAt) {}

  Settings settings() {
    return settings;
  }

  void change(Settings changed) {
    settings = changed;
  }

  boolean isPaused() {
    return paused;
  }

  void pause(boolean wanted) {
    paused = wanted;
  }

  void moveClock(Instant then) {
    now = then;
  }

  long firstPosition() {
    return first;
  }

  long lastPosition() {
    return events.size();
  }

  Event event(String id) {
    return events.get(id);
  }

  /** Returns the ids of all events, also of those that were removed. */
  List<String> ids() {
    return List.copyOf(events.keySet());
  }

  List<Event> retained() {
    return events.values().stream().filter(event -> event.position() >= first).toList();
  }

  /** Returns the last removed event of each key. The model assumes that they have room. */
  List<Event> latest() {
    Map<String, Event> latest = new HashMap<>();
    events.values().stream()
        .filter(event -> event.position() < first && event.content().key() != null)
        .forEach(event -> latest.put(event.content().key(), event));
    return latest.values().stream().sorted(Comparator.comparingLong(Event::position)).toList();
  }

  long storedBytes() {
    return bytesFrom(first);
  }

  private long bytesFrom(long position) {
    return events.values().stream()
        .filter(event -> event.position() >= position)
        .mapToLong(event -> event.content().bytes())
        .sum();
  }

  /** Returns the position of the last retained event of a key, or 0 if there is none. */
  long keyPosition(String key) {
    return retained().stream()
        .filter(event -> key.equals(event.content().key()))
        .mapToLong(Event::position)
        .max()
        .orElse(0);
  }

  String publish(String id, Content content, Expected expected) {
    if (paused) {
      return "DISPATCH_PAUSED";
    }
    if (expected.generation() != null && expected.generation() != 1) {
      return "REVISION_CONFLICT";
    }
    Event earlier = events.get(id);
    if (earlier != null) {
      return earlier.content().equals(content) ? DUPLICATE : "MESSAGE_ID_CONFLICT";
    }
    if (expected.keyPosition() != null && expected.keyPosition() != keyPosition(content.key())) {
      return "REVISION_CONFLICT";
    }
    if (content.bytes() > settings.payloadLimit()) {
      return "VALIDATION_FAILED";
    }
    if (!hasRoom(first, content)) {
      if (!settings.dropsOldest()) {
        return "RESOURCE_EXHAUSTED";
      }
      dropOldest(content);
    }
    lastPublishedAt = now.isAfter(lastPublishedAt) ? now : lastPublishedAt;
    events.put(id, new Event(id, content, events.size() + 1L, lastPublishedAt));
    return OK;
  }

  /** Publishes new events. After a refused one, later events of the same key are refused. */
  List<String> publishBatch(Map<String, Content> batch) {
    Set<String> refused = new HashSet<>();
    List<String> results = new ArrayList<>();
    batch.forEach(
        (id, content) -> {
          String result =
              refused.contains(content.key()) ? "CONFLICT" : publish(id, content, Expected.NOTHING);
          if (!result.equals(OK) && content.key() != null) {
            refused.add(content.key());
          }
          results.add(result);
        });
    return results;
  }

  /** Returns true if the topic has room for the event when it begins at a position. */
  private boolean hasRoom(long from, Content content) {
    return lastPosition() - from + 1 < settings.maxEvents()
        && bytesFrom(from) + content.bytes() <= settings.maxBytes();
  }

  /**
   * Removes as many events as the real topic did. They must be a tenth, rounded up or down, or as
   * many as the new event needs. With {@code latestPerKey}, they are only those that it needs.
   */
  private void dropOldest(Content content) {
    long needed = first;
    while (!hasRoom(needed, content)) {
      needed++;
    }
    if (settings.latestPerKey()) {
      first = needed;
      return;
    }
    long stored = lastPosition() - first + 1;
    long fewest = Math.max(needed, first + stored / 10);
    long most = Math.max(needed, first + (stored + 9) / 10);
    long actual = actualFirst.getAsLong();
    if (actual < fewest || actual > most) {
      throw new AssertionError(
          "The first position is %d, not %d to %d".formatted(actual, fewest, most));
    }
    first = actual;
  }

  /** Removes the events up to a position. Returns false if the position is out of range. */
  boolean purge(long through) {
    if (through < first || through > lastPosition()) {
      return false;
    }
    first = through + 1;
    return true;
  }

  /** Removes the events that are older than {@code retainSeconds}. */
  void removeOldEvents() {
    if (settings.retainSeconds() > 0) {
      Instant oldest = now.minusSeconds(settings.retainSeconds());
      retained().stream()
          .filter(event -> event.publishedAt().isBefore(oldest))
          .forEach(event -> first = event.position() + 1);
    }
  }

  /** Returns {@link #OK}, or the error code of a read of the event at a position. */
  String read(long position) {
    if (position > lastPosition()) {
      return "VALIDATION_FAILED";
    }
    return position < first ? "HISTORY_UNAVAILABLE" : OK;
  }

  /** Returns {@link #OK}, or the error code of a read of the events after a position. */
  String readAfter(long position) {
    return position == lastPosition() ? OK : read(position + 1);
  }
}

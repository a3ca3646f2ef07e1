package io.restante.topic.group;

import io.restante.engine.body.EncryptedBody;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.platform.keys.MissingKeyException;
import io.restante.queue.ReceiveRequest;
import io.restante.topic.EventFilter;
import io.restante.topic.PublishedEvent;
import io.restante.topic.group.store.TopicSegment;
import io.restante.topic.group.store.UnfinishedEvent;
import io.restante.topic.store.EventEncryption;
import io.restante.topic.store.EventId;
import io.restante.topic.store.EventStore;
import io.restante.topic.store.StoredEvent;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The events that the receives of one transaction have read. Groups at the same place of a topic
 * read and decrypt each event once.
 */
final class EventCache {

  private static final int MAX_CACHED_SEGMENTS = 16;

  /** Further receives of the transaction often need the next events. */
  private static final int MIN_SEGMENT_SIZE = 32;

  /** Up to this many keys are searched by their index, if the group is far behind. */
  private static final int MAX_INDEXED_KEYS = 16;

  private static final int KEY_INDEX_LAG_THRESHOLD = 1_000;

  private final EventStore store;
  private final EventEncryption encryption;
  private final Map<StoredEvent, Boolean> stillStored = new HashMap<>();
  private final Deque<TopicSegment> segments = new ArrayDeque<>();
  private final Map<EventId, RequestDecision<PublishedEvent>> contents = new HashMap<>();

  /** The bytes of events that the transaction may still return. No receive may ask for more. */
  private long room = ReceiveRequest.MAX_BYTES;

  EventCache(EventStore store, EventEncryption encryption) {
    this.store = store;
    this.encryption = encryption;
  }

  /**
   * Returns about {@code limit} events that a group examines next. The result may begin with events
   * that it has examined, and may lack events that its filter excludes.
   */
  TopicSegment next(LockedGroup group, int limit) {
    long first = group.window().issued() + 1;
    EventFilter filter = group.settings().filter();
    if (filter.hasExactKeys()
        && filter.keys().size() <= MAX_INDEXED_KEYS
        && group.topicEnd() - first > KEY_INDEX_LAG_THRESHOLD) {
      return ofKeys(group, first, limit);
    }
    for (TopicSegment segment : segments) {
      if (segment.contains(group.topicId(), first)) {
        return segment;
      }
    }
    if (segments.size() == MAX_CACHED_SEGMENTS) {
      segments.removeLast();
    }
    segments.addFirst(
        TopicSegment.read(
            store,
            new EventStore.Range(group.topicId(), first, group.topicEnd(), null, null),
            Math.max(limit, MIN_SEGMENT_SIZE)));
    return segments.getFirst();
  }

  private TopicSegment ofKeys(LockedGroup group, long first, int limit) {
    TreeMap<Long, StoredEvent> events = new TreeMap<>();
    long end = group.topicEnd();
    for (String key : group.settings().filter().keys()) {
      TopicSegment segment =
          TopicSegment.read(
              store, new EventStore.Range(group.topicId(), first, end, null, key), limit);
      segment.events().forEach(event -> events.put(event.position(), event));
      end = segment.end();
    }
    return new TopicSegment(group.topicId(), first, end, List.copyOf(events.headMap(end).values()));
  }

  /** Returns the rows in the topic of unfinished events, by position. */
  Map<Long, StoredEvent> stored(long topicId, List<UnfinishedEvent> events) {
    return store.at(topicId, events.stream().map(UnfinishedEvent::position).toList());
  }

  /** Returns true if the topic has an event that was read before this transaction. */
  boolean isStored(StoredEvent event) {
    return stillStored.computeIfAbsent(
        event,
        read ->
            store.at(read.topicId(), List.of(read.position())).values().stream()
                .anyMatch(read::isSameAs));
  }

  /** Reserves memory for contents. Returns false if the transaction has too little left. */
  boolean reserve(long bytes) {
    if (bytes > room) {
      return false;
    }
    room -= bytes;
    return true;
  }

  /** Reads and decrypts the contents of events, for {@link #content}. */
  void readContents(long topicId, Collection<StoredEvent> events) {
    List<StoredEvent> unknown =
        events.stream().filter(event -> !contents.containsKey(id(event))).toList();
    Map<Long, EncryptedBody> bodies =
        store.bodies(topicId, unknown.stream().map(StoredEvent::position).toList());
    for (StoredEvent event : unknown) {
      contents.put(
          id(event),
          RequestDecision.from(() -> encryption.decrypt(event, bodies.get(event.position()))));
    }
  }

  /**
   * Returns the content of an event, or nothing if it is damaged.
   *
   * @param event null if its row is missing
   * @throws MissingKeyException if this node lacks its encryption key
   */
  Optional<PublishedEvent> content(StoredEvent event) {
    if (event == null) {
      return Optional.empty();
    }
    RequestDecision<PublishedEvent> content = contents.get(id(event));
    if (content.refusal() instanceof MissingKeyException missing) {
      throw missing;
    }
    return Optional.ofNullable(content.result());
  }

  private static EventId id(StoredEvent event) {
    return new EventId(event.topicId(), event.eventId());
  }
}

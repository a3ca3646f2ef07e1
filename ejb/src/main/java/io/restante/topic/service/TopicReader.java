package io.restante.topic.service;

import io.restante.access.Caller;
import io.restante.engine.body.EncryptedBody;
import io.restante.engine.body.PageMemory;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.error.ErrorCode;
import io.restante.error.NotFoundException;
import io.restante.error.RestanteException;
import io.restante.platform.list.ListChunks;
import io.restante.topic.EventPage;
import io.restante.topic.EventQuery;
import io.restante.topic.PublishedEvent;
import io.restante.topic.TopicAddress;
import io.restante.topic.TopicSettings;
import io.restante.topic.store.EventEncryption;
import io.restante.topic.store.EventStore;
import io.restante.topic.store.EventTotals;
import io.restante.topic.store.TopicCounters;
import io.restante.topic.store.TopicDirectory;
import io.restante.topic.store.TopicEntry;
import io.restante.topic.store.TopicStore;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/**
 * A reader of topics that takes no locks. It reads in the caller's transaction, if there is one.
 *
 * <p>A page reads twice: first the end of the topic, then, with a newer snapshot, the events before
 * it. All of these were committed before the second read began, so the reader misses none (ADR 2).
 *
 * <p>Between the two reads, events may be removed and their rows deleted. So if a position or a
 * body is missing, the reader reads the first position of the topic again.
 *
 * <p>A page ends before a retained event that the second read did not see. This happens if a proxy
 * sends the read to a replica, or if a row is lost.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.SUPPORTS)
public class TopicReader {
  private static final int MAX_ATTEMPTS = 3;

  @Inject private TopicCommands commands;
  @Inject private TopicDirectory directory;
  @Inject private TopicStore topics;
  @Inject private FlushedCounters counters;
  @Inject private EventStore events;
  @Inject private EventEncryption encryption;
  @Inject private PageMemory memory;

  /**
   * Returns a page of events.
   *
   * @throws NotFoundException if the topic was deleted
   * @throws RestanteException HISTORY_UNAVAILABLE if events after the given position were removed
   */
  public EventPage page(TopicEntry entry, EventQuery query) {
    return page(entry, query, PageMemory.MAX_PAGE_BYTES);
  }

  /**
   * Checks a reader, and returns its page. A second lookup must happen within this bean, because a
   * refusal that leaves the bean marks the caller's transaction for rollback.
   */
  public EventPage page(Caller caller, TopicAddress topic, EventQuery query) {
    return commands.read(
        caller, topic, entry -> commands.shownTo(caller, entry, page(entry, query)));
  }

  /** Returns a page that has at most {@code maxBytes}, or a single larger event. */
  public EventPage page(TopicEntry entry, EventQuery query, int maxBytes) {
    // A read without a position begins with the events that are left, so it can try again.
    for (int attempt = 1; query.after() == null && attempt < MAX_ATTEMPTS; attempt++) {
      try {
        return pageAsOf(counters.read(entry.id()), query, maxBytes);
      } catch (RestanteException e) {
        if (e.code() != ErrorCode.HISTORY_UNAVAILABLE) {
          throw e;
        }
      }
    }
    return pageAsOf(counters.read(entry.id()), query, maxBytes);
  }

  /** Returns the position of the last event that was published. */
  public long lastPosition(TopicEntry entry) {
    return counters.read(entry.id()).nextPosition() - 1;
  }

  public TopicSettings settings(TopicAddress address) {
    return directory.withEntry(
        address,
        () -> directory.require(address),
        entry -> topics.topic(entry.id()).orElseThrow(NotFoundException::new).settings());
  }

  /**
   * Returns a page of the events that the counters show as retained. Succeeds also if they were
   * removed since then, as long as their rows exist.
   */
  public EventPage pageAsOf(TopicCounters topic, EventQuery query, int maxBytes) {
    return pageAsOf(topic, query, maxBytes, bytes -> true);
  }

  /**
   * Returns the events after a position, as {@link #page} does.
   *
   * @param mayRead gets the size of the first event. If it refuses, the page is empty and has more
   */
  public EventPage pageIf(TopicEntry entry, EventQuery query, int maxBytes, IntPredicate mayRead) {
    return pageAsOf(counters.read(entry.id()), query, maxBytes, mayRead);
  }

  private EventPage pageAsOf(
      TopicCounters topic, EventQuery query, int maxBytes, IntPredicate mayRead) {
    long id = topic.topicId();
    topic.requireGeneration(query.expectedGeneration());
    long first = first(topic, query);
    EventStore.Range range =
        events.examined(
            new EventStore.Range(id, first, topic.nextPosition(), query.type(), query.key()));
    int rows = query.limit() + 1;
    EventStore.Slice slice = events.read(range, rows, PageMemory.UNMETERED_BYTES / rows);
    if (slice.end() == first && first < range.end()) {
      throw unseen(id, first);
    }
    List<EventStore.EventWithBody> found = slice.found();
    if (!found.isEmpty() && !mayRead.test(found.get(0).event().bytes())) {
      return new EventPage(
          List.of(),
          first - 1,
          true,
          topic.firstPosition(),
          topic.nextPosition() - 1,
          topic.generation());
    }
    List<PublishedEvent> taken =
        decrypt(id, cut(found.subList(0, Math.min(found.size(), query.limit())), maxBytes));
    long position =
        taken.size() == found.size() ? slice.end() - 1 : taken.get(taken.size() - 1).position();
    if (taken.size() < position - first + 1) {
      requireRetained(id, first);
    }
    return new EventPage(
        taken,
        position,
        position < topic.nextPosition() - 1,
        topic.firstPosition(),
        topic.nextPosition() - 1,
        topic.generation());
  }

  /**
   * Returns the event at a position.
   *
   * @throws NotFoundException if the topic was deleted, or no event has this position
   * @throws RestanteException HISTORY_UNAVAILABLE if the event was removed
   */
  public PublishedEvent event(TopicEntry entry, long position) {
    TopicCounters topic = counters.read(entry.id());
    topic.requireEvent("position", position);
    EventStore.Range range = new EventStore.Range(entry.id(), position, position + 1, null, null);
    EventStore.Slice slice = events.read(range, 1, PageMemory.UNMETERED_BYTES);
    if (slice.end() == position) {
      throw unseen(entry.id(), position);
    }
    List<PublishedEvent> found = decrypt(entry.id(), slice.found());
    if (found.isEmpty()) {
      requireRetained(entry.id(), position);
      throw new NotFoundException();
    }
    return found.get(0);
  }

  /** Requires that the topic still exists, and that a position was not removed during the read. */
  private void requireRetained(long topicId, long position) {
    counters.read(topicId).requireRetained(position);
  }

  /** Returns the refusal for an event that a read did not see. Throws another if it was removed. */
  private RestanteException unseen(long topicId, long position) {
    requireRetained(topicId, position);
    return new RestanteException(
        ErrorCode.UNAVAILABLE,
        ("The database did not return the event at position %d. Repeat the request."
                + " If this lasts, an administrator must check the topic.")
            .formatted(position),
        Duration.ofSeconds(1));
  }

  /** Returns the position at which a page begins. */
  private long first(TopicCounters topic, EventQuery query) {
    if (query.from() != null) {
      return firstFrom(topic, query.from());
    }
    if (query.after() == null) {
      return topic.firstPosition();
    }
    topic.requireAfter(query.after());
    return query.after() + 1;
  }

  /** Returns the position of the first event that was not published before a time. */
  private long firstFrom(TopicCounters topic, Instant from) {
    long id = topic.topicId();
    Predicate<EventTotals> isWanted = event -> !event.publishedAt().isBefore(from);
    long first =
        events
            .first(id, topic.firstPosition(), topic.nextPosition(), isWanted)
            .map(event -> Math.min(event.position(), topic.nextPosition()))
            .orElse(topic.nextPosition());

    // The search passes rows that it does not see. So the event before the result must be older.
    Optional<EventTotals> before =
        events.lastUpTo(id, first - 1).filter(event -> event.position() >= topic.firstPosition());
    long next = before.map(event -> event.position() + 1).orElse(topic.firstPosition());
    if (before.filter(isWanted).isPresent() || !events.isGap(id, next, first)) {
      throw unseen(id, next);
    }
    return first;
  }

  /** Returns the first events, as many as fit into a page. */
  static List<EventStore.EventWithBody> cut(List<EventStore.EventWithBody> found) {
    return cut(found, PageMemory.MAX_PAGE_BYTES);
  }

  private static List<EventStore.EventWithBody> cut(
      List<EventStore.EventWithBody> found, int maxBytes) {
    return ListChunks.firstWithin(found, each -> each.event().bytes(), maxBytes);
  }

  /**
   * Decrypts events. Reads the bodies that were too large for the first read. The result ends
   * before a damaged event, unless that is the first one.
   *
   * @throws RestanteException STORAGE_DAMAGED if the first event is damaged
   */
  private List<PublishedEvent> decrypt(long topicId, List<EventStore.EventWithBody> found) {
    List<EventStore.EventWithBody> large =
        found.stream().filter(each -> each.body() == null).toList();
    return memory.read(
        large.stream().mapToLong(each -> each.event().bytes()).sum(),
        () -> {
          Map<Long, EncryptedBody> bodies =
              events.bodies(topicId, large.stream().map(each -> each.event().position()).toList());
          List<PublishedEvent> decrypted = new ArrayList<>();
          for (EventStore.EventWithBody each : found) {
            EncryptedBody body =
                each.body() == null ? bodies.get(each.event().position()) : each.body();
            RequestDecision<PublishedEvent> event =
                RequestDecision.from(() -> encryption.decrypt(each.event(), body));
            if (event.refusal() != null && decrypted.isEmpty()) {
              requireRetained(topicId, each.event().position());
              throw event.refusal();
            }
            if (event.refusal() != null) {
              break;
            }
            decrypted.add(event.result());
          }
          return decrypted;
        });
  }
}

package io.restante.topic.service;

import io.restante.access.Caller;
import io.restante.engine.body.PageMemory;
import io.restante.engine.resource.CursorCodec;
import io.restante.error.ErrorCode;
import io.restante.error.NotFoundException;
import io.restante.error.RestanteException;
import io.restante.topic.EventDetails;
import io.restante.topic.EventPage;
import io.restante.topic.EventQuery;
import io.restante.topic.PublishedEvent;
import io.restante.topic.TopicAddress;
import io.restante.topic.store.EventEncryption;
import io.restante.topic.store.EventStore;
import io.restante.topic.store.LatestEventStore;
import io.restante.topic.store.StoredEvent;
import io.restante.topic.store.TopicCounters;
import io.restante.topic.store.TopicEntry;
import io.restante.topic.store.TopicStore;
import io.restante.topic.store.WatermarkedEvents;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A reader of the latest events of keys. It takes no locks. Pages are ordered by position. If the
 * event of a key is replaced during a pass, the new one has a higher position, so the pass misses
 * no key.
 *
 * <p>A full and busy topic removes events between any two requests. So a reader cannot change from
 * the latest events to the retained ones by itself. {@link #pageWithRetained} does this within one
 * request.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class LatestReader {

  private static final int HALF_PAGE_BYTES = PageMemory.MAX_PAGE_BYTES / 2;

  @Inject private TopicCommands commands;
  @Inject private TopicStore topics;
  @Inject private LatestEventStore latest;
  @Inject private EventStore stored;
  @Inject private TopicReader retained;
  @Inject private EventEncryption encryption;
  @Inject private PageMemory memory;
  @Inject private CursorCodec cursors;

  /**
   * A page of latest events.
   *
   * @param through the events of the topic after this position complete the state
   */
  public record Page(
      List<PublishedEvent> events, long through, boolean hasMore, String nextCursor) {}

  /**
   * The content of a cursor.
   *
   * @param through the last removed position when the first page of the pass was read
   * @param after the last position that the pass has covered
   */
  private record CursorPosition(long through, long after) {
    static CursorPosition parse(String text) {
      String[] parts = text.split(" ", -1);
      return new CursorPosition(Long.parseLong(parts[0]), Long.parseLong(parts[1]));
    }

    String text() {
      return through + " " + after;
    }
  }

  /**
   * Events by ascending position.
   *
   * @param bytes at least their size
   * @param last the last position that they cover
   * @param hasMore whether the range of the read has more events
   */
  private record PartialPage(List<PublishedEvent> events, long bytes, long last, boolean hasMore) {}

  /**
   * Returns a page of removed events. All pages of a pass have the same {@code through}.
   *
   * @param cursor null for the first page
   * @throws RestanteException UNSUPPORTED_CAPABILITY if the topic keeps no latest events, or
   *     STORAGE_DAMAGED
   */
  public Page page(Caller caller, TopicAddress address, String cursor, int limit) {
    return commands.read(caller, address, entry -> readPage(caller, entry, cursor, limit));
  }

  private Page readPage(Caller caller, TopicEntry entry, String cursor, int limit) {
    TopicCounters topic = counters(entry);
    CursorPosition place = place(topic, cursor);
    PartialPage part = latest(topic.topicId(), place, Long.MAX_VALUE, limit);
    return finish(caller, entry, place, part, place.through());
  }

  /**
   * Returns a page of a pass that continues with the retained events, up to the end of the topic.
   * No truncation interrupts this pass. If a truncation has deleted a key since the pass began, the
   * pass has the event that deleted it.
   *
   * @param cursor null for the first page
   * @throws RestanteException HISTORY_UNAVAILABLE if the deletions are no longer known; also see
   *     {@link #page}
   */
  public Page pageWithRetained(Caller caller, TopicAddress address, String cursor, int limit) {
    return commands.read(caller, address, entry -> readWithRetained(caller, entry, cursor, limit));
  }

  private Page readWithRetained(Caller caller, TopicEntry entry, String cursor, int limit) {
    TopicCounters topic = counters(entry);
    CursorPosition place = place(topic, cursor);
    long lastRemoved = topic.firstPosition() - 1;
    PartialPage part =
        place.after() < lastRemoved
            ? removed(topic, place, limit)
            : new PartialPage(List.of(), 0, place.after(), false);
    if (!part.hasMore()) {
      part = withRetained(topic, part, limit);
    }
    return finish(caller, entry, place, part, part.last());
  }

  private TopicCounters counters(TopicEntry topic) {
    return topics.counters(topic.id()).orElseThrow(NotFoundException::new);
  }

  private CursorPosition place(TopicCounters topic, String cursor) {
    return cursor == null
        ? new CursorPosition(topic.firstPosition() - 1, 0)
        : CursorPosition.parse(cursors.decryptText(list(topic.topicId()), cursor));
  }

  private Page finish(
      Caller caller, TopicEntry topic, CursorPosition place, PartialPage part, long through) {
    long id = topic.id();
    // Checked last, because the rows are deleted as soon as the topic or its setting is gone.
    topics.topic(id).orElseThrow(NotFoundException::new).requireLatestPerKey();
    return new Page(
        commands.shownTo(caller, topic, part.events()),
        through,
        part.hasMore(),
        cursors.encryptText(list(id), new CursorPosition(place.through(), part.last()).text()));
  }

  private static String list(long id) {
    return "latest#" + id;
  }

  /** Returns the next latest events, up to a position. */
  private PartialPage latest(long id, CursorPosition place, long upTo, int limit) {
    List<EventStore.EventWithBody> found =
        requireCut(latest.after(id, place.after(), limit + 1), place.through()).stream()
            .filter(each -> each.event().position() <= upTo)
            .toList();
    if (found.isEmpty()) {
      return new PartialPage(List.of(), 0, place.after(), false);
    }

    List<EventStore.EventWithBody> taken =
        TopicReader.cut(found.subList(0, Math.min(found.size(), limit)));
    long last = taken.get(taken.size() - 1).event().position();
    long bytes = taken.stream().mapToLong(each -> each.event().bytes()).sum();
    List<PublishedEvent> events =
        memory.read(
            bytes,
            () ->
                requireCut(latest.read(id, place.after(), last), last).stream()
                    .map(this::decrypt)
                    .toList());
    // If an event was replaced between the two reads, only an endless range has its successor.
    int covered = upTo == Long.MAX_VALUE ? events.size() : taken.size();
    return new PartialPage(events, bytes, last, covered < found.size());
  }

  /**
   * Returns the events of a read if it has seen the truncations up to a position. A replica may
   * lag.
   */
  private static List<EventStore.EventWithBody> requireCut(WatermarkedEvents read, long through) {
    if (read.position() < through) {
      throw new RestanteException(
          ErrorCode.UNAVAILABLE,
          "The database did not return all latest events. Repeat the request."
              + " If this lasts, start again without the cursor.",
          Duration.ofSeconds(1));
    }
    return read.found();
  }

  /** Returns the next latest events, and the deletions of keys between them. */
  private PartialPage removed(TopicCounters topic, CursorPosition place, int limit) {
    long lastRemoved = topic.firstPosition() - 1;
    PartialPage kept =
        latest(topic.topicId(), new CursorPosition(lastRemoved, place.after()), lastRemoved, limit);
    long end = (kept.hasMore() ? kept.last() : lastRemoved) + 1;
    EventStore.Slice cut = cutDuringPass(topic.topicId(), place, end);

    List<PublishedEvent> events =
        Stream.concat(
                kept.events().stream().filter(event -> event.position() < cut.end()),
                cut.found().stream()
                    .map(EventStore.EventWithBody::event)
                    .filter(event -> event.nullPayload() && event.key() != null)
                    .map(LatestReader::deletion))
            .sorted(Comparator.comparingLong(PublishedEvent::position))
            .toList();
    return events.size() > limit
        ? new PartialPage(
            events.subList(0, limit), kept.bytes(), events.get(limit - 1).position(), true)
        : new PartialPage(events, kept.bytes(), cut.end() - 1, cut.end() <= lastRemoved);
  }

  /**
   * Returns the next events that were removed after the pass began. Their rows outlive the
   * truncation until their ids are forgotten.
   */
  private EventStore.Slice cutDuringPass(long id, CursorPosition place, long end) {
    long first = Math.max(place.after(), place.through()) + 1;
    EventStore.Slice slice =
        stored.read(new EventStore.Range(id, first, end, null, null), EventQuery.MAX_LIMIT, -1);
    if (slice.end() == first && first < end) {
      throw new RestanteException(
          ErrorCode.HISTORY_UNAVAILABLE,
          "Events that were removed during this pass are forgotten. Start again without the cursor.");
    }
    return slice;
  }

  /** Returns an event that has deleted its key. Its headers and details are gone with its body. */
  private static PublishedEvent deletion(StoredEvent event) {
    return new PublishedEvent(
        event.position(),
        event.sequence(),
        event.eventId(),
        event.type(),
        event.key(),
        "null",
        Map.of(),
        EventDetails.NONE,
        event.totals().publishedAt(),
        null,
        null,
        null,
        null);
  }

  /** Fills a page that covers all removed events with retained ones. */
  private PartialPage withRetained(TopicCounters topic, PartialPage removed, int limit) {
    int room = limit - removed.events().size();
    if (room == 0 || removed.bytes() > HALF_PAGE_BYTES) {
      return new PartialPage(
          removed.events(),
          removed.bytes(),
          removed.last(),
          removed.last() + 1 < topic.nextPosition());
    }

    try {
      EventPage page =
          retained.pageAsOf(
              topic, new EventQuery(removed.last(), null, null, null, room, null), HALF_PAGE_BYTES);
      return new PartialPage(
          Stream.concat(removed.events().stream(), page.events().stream()).toList(),
          PageMemory.MAX_PAGE_BYTES,
          page.position(),
          page.hasMore());
    } catch (RestanteException e) {
      if (e.code() != ErrorCode.HISTORY_UNAVAILABLE && removed.events().isEmpty()) {
        throw e;
      }
      // The next page finds removed events among the latest ones, or reports the failure.
      return new PartialPage(removed.events(), removed.bytes(), removed.last(), true);
    }
  }

  private PublishedEvent decrypt(EventStore.EventWithBody found) {
    try {
      return encryption.decrypt(found.event(), found.body());
    } catch (RestanteException e) {
      if (e.code() != ErrorCode.STORAGE_DAMAGED) {
        throw e;
      }
      throw new RestanteException(
          e.code(),
          "The latest event of the key %s cannot be decrypted. Delete it to read the others."
              .formatted(found.event().key()));
    }
  }
}

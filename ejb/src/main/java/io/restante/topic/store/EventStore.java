package io.restante.topic.store;

import io.restante.engine.body.EncryptedBody;
import io.restante.platform.database.BulkInsert;
import io.restante.platform.database.JsonList;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Tables {@code topic_event} (clustered by topic and position, unique by event id) and {@code
 * topic_body}. Rows are inserted after the topic was locked, and never change. Reads take no locks.
 *
 * <p>The statements bypass Hibernate's mapping, but use its session and transaction (ADR 22).
 */
@ApplicationScoped
public class EventStore {
  /** A read looks at this many events at most if it selects them by their type. */
  private static final int MAX_EXAMINED = 10_000;

  private static final String EVENTS = "SELECT " + SqlStatement.columns("e", StoredEvent.COLUMNS);

  private static final String IDS =
      """
      JSON_TABLE(?, '$[*]' COLUMNS (
        topic_id BIGINT PATH '$[0]',
        text VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin PATH '$[1]')) k
      """;

  private static final SqlStatement PUBLISHED =
      new SqlStatement(
          EVENTS
              + " FROM "
              + IDS
              + " STRAIGHT_JOIN topic_event e FORCE INDEX (topic_event_id)"
              + " ON e.topic_id = k.topic_id AND e.event_id = k.text");

  private static final SqlStatement LAST_OF_KEYS =
      new SqlStatement(
          "SELECT k.topic_id, k.text, (SELECT e.position"
              + " FROM topic_event e FORCE INDEX (topic_event_key)"
              + " WHERE e.topic_id = k.topic_id AND e.event_key = k.text"
              + " ORDER BY e.position DESC LIMIT 1) FROM "
              + IDS);

  private static final String LAST_BEFORE =
      "SELECT x.position FROM topic_event x FORCE INDEX (PRIMARY)"
          + " WHERE x.topic_id = ? AND x.position < ? ORDER BY x.position DESC LIMIT 1";

  private static final SqlStatement IN_RANGE = new SqlStatement("SELECT " + inRange("PRIMARY", ""));

  private static final SqlStatement OF_TYPE =
      WatermarkedEvents.statement(LAST_BEFORE, inRange("PRIMARY", " AND e.type = ?"));

  private static final SqlStatement OF_KEY =
      WatermarkedEvents.statement(
          LAST_BEFORE,
          inRange("topic_event_key", " AND (? IS NULL OR e.type = ?) AND e.event_key = ?"));

  /** Compares the number of events before the end of a range with the number before its start. */
  private static final SqlStatement IS_GAP =
      new SqlStatement(
          """
          SELECT COALESCE((SELECT e.total_events - 1 FROM topic_event e FORCE INDEX (PRIMARY)
                WHERE e.topic_id = ? AND e.position >= ? ORDER BY e.position LIMIT 1),
              c.total_events)
            = GREATEST(c.removed_events, COALESCE((
              SELECT e.total_events FROM topic_event e FORCE INDEX (PRIMARY)
                WHERE e.topic_id = ? AND e.position < ? ORDER BY e.position DESC LIMIT 1), 0))
            FROM topic_counter c
            WHERE c.topic_id = ? AND c.first_position <= ? AND c.next_position >= ?
          """);

  private static final SqlStatement EXAMINED =
      new SqlStatement(
          "SELECT e.position FROM topic_event e FORCE INDEX (PRIMARY) WHERE e.topic_id = ?"
              + " AND e.position >= ? AND e.position < ? ORDER BY e.position LIMIT 1 OFFSET ?");

  private static final String TOTALS =
      "SELECT e.position, e.total_events, e.total_bytes, e.published_at"
          + " FROM topic_event e FORCE INDEX (PRIMARY) WHERE e.topic_id = ?";

  private static final SqlStatement FIRST_FROM =
      new SqlStatement(TOTALS + " AND e.position >= ? ORDER BY e.position LIMIT 1");

  private static final SqlStatement LAST_UP_TO =
      new SqlStatement(TOTALS + " AND e.position <= ? ORDER BY e.position DESC LIMIT 1");

  private static final SqlStatement BODIES =
      new SqlStatement(
          "SELECT b.position, b.encryption_key, b.body"
              + " FROM JSON_TABLE(?, '$[*]' COLUMNS (position BIGINT PATH '$')) k"
              + " STRAIGHT_JOIN topic_body b FORCE INDEX (PRIMARY)"
              + " ON b.topic_id = ? AND b.position = k.position");

  private static final SqlStatement CONSECUTIVE_BODIES =
      new SqlStatement(
          "SELECT b.position, b.encryption_key, b.body FROM topic_body b FORCE INDEX (PRIMARY)"
              + " WHERE b.topic_id = ? AND b.position >= ? AND b.position <= ?");

  private static final SqlStatement AT =
      new SqlStatement(
          EVENTS
              + " FROM JSON_TABLE(?, '$[*]' COLUMNS (position BIGINT PATH '$')) k"
              + " STRAIGHT_JOIN topic_event e FORCE INDEX (PRIMARY)"
              + " ON e.topic_id = ? AND e.position = k.position");

  private static final BulkInsert<StoredEvent> INSERT_EVENTS =
      BulkInsert.into("topic_event", StoredEvent.COLUMNS, StoredEvent::bindTo);

  private static final BulkInsert<Map.Entry<StoredEvent, EncryptedBody>> INSERT_BODIES =
      BulkInsert.into(
          "topic_body",
          List.of("topic_id", "position", "encryption_key", "body"),
          (body, row) -> {
            row.setLong(1, body.getKey().topicId());
            row.setLong(2, body.getKey().position());
            row.setLong(3, body.getValue().encryptionKey());
            row.setBytes(4, body.getValue().bytes());
          });

  @PersistenceContext private EntityManager entities;

  /**
   * An event as it was read.
   *
   * @param body null if it does not exist, or is larger than the limit of the read
   */
  public record EventWithBody(StoredEvent event, EncryptedBody body) {
    static EventWithBody read(ResultRow row) throws SQLException {
      return new EventWithBody(StoredEvent.read(row), EncryptedBody.of(row));
    }
  }

  /**
   * A range of positions to read.
   *
   * @param first the first position
   * @param end the position after the last one
   * @param type selects only events of this type; null selects all
   * @param key selects only events with this key; null selects all
   */
  public record Range(long topicId, long first, long end, String type, String key) {
    private Range upTo(long newEnd) {
      return new Range(topicId, first, newEnd, type, key);
    }
  }

  /**
   * The first events of a range.
   *
   * @param end the position up to which the read has seen the range, without this one. A reader
   *     must continue here
   */
  public record Slice(List<EventWithBody> found, long end) {}

  public void insert(Map<StoredEvent, EncryptedBody> events) {
    INSERT_EVENTS.run(entities, events.keySet());
    INSERT_BODIES.run(entities, events.entrySet());
  }

  /** Returns the events with these ids, removed ones included. */
  public List<StoredEvent> published(Collection<EventId> ids) {
    return ids.isEmpty()
        ? List.of()
        : PUBLISHED.list(entities, StoredEvent::read, JsonList.of(ids, EventId::writeTo));
  }

  /** Returns the position of the last event of each key. It may be removed. */
  public Map<EventId, Long> lastOfKeys(Collection<EventId> keys) {
    Map<EventId, Long> positions = new HashMap<>();
    if (!keys.isEmpty()) {
      LAST_OF_KEYS.list(
          entities,
          row -> positions.put(new EventId(row.number(), row.text()), row.number()),
          JsonList.of(keys, EventId::writeTo));
    }
    return positions;
  }

  /**
   * Returns the range that one read may cover. It has at most 10,000 events if events are selected
   * by their type, because no index has the type.
   */
  public Range examined(Range range) {
    return range.type() == null || range.key() != null
        ? range
        : EXAMINED
            .list(
                entities,
                ResultRow::number,
                range.topicId(),
                range.first(),
                range.end(),
                MAX_EXAMINED)
            .stream()
            .findFirst()
            .map(range::upTo)
            .orElse(range);
  }

  /**
   * Returns the first events of a range. The slice ends before positions whose rows the statement
   * did not see: they were deleted, or a replica that lags has answered.
   *
   * @param largest larger bodies are not read
   */
  public Slice read(Range range, int limit, long largest) {
    if (range.first() >= range.end()) {
      return new Slice(List.of(), range.end());
    }
    return range.type() == null && range.key() == null
        ? all(range, limit, largest)
        : selected(range, limit, largest);
  }

  private Slice all(Range range, int limit, long largest) {
    List<EventWithBody> found =
        IN_RANGE.list(
            entities,
            EventWithBody::read,
            largest,
            range.topicId(),
            range.first(),
            range.end(),
            limit);
    long next = range.first();
    for (int i = 0; i < found.size(); i++) {
      long position = found.get(i).event().position();
      if (!isGap(range.topicId(), next, position)) {
        return new Slice(found.subList(0, i), next);
      }
      next = position + 1;
    }
    return new Slice(found, found.size() == limit ? next : afterGap(range, next));
  }

  /** Relies on the order of commits: a server that has an event also has the earlier ones. */
  private Slice selected(Range range, int limit, long largest) {
    long id = range.topicId();
    List<Object> parameters =
        new ArrayList<>(List.of(id, range.end(), largest, id, range.first(), range.end()));
    parameters.add(range.type());
    if (range.key() != null) {
      Collections.addAll(parameters, range.type(), range.key());
    }
    parameters.add(limit);

    WatermarkedEvents read =
        WatermarkedEvents.read(
            entities, range.key() == null ? OF_TYPE : OF_KEY, parameters.toArray());
    return new Slice(
        read.found(),
        read.found().size() == limit
            ? read.found().get(limit - 1).event().position() + 1
            : afterGap(range, Math.max(range.first(), read.position() + 1)));
  }

  /** Returns the end of a range if it has no events from a position on, or else this position. */
  private long afterGap(Range range, long position) {
    return isGap(range.topicId(), position, range.end()) ? range.end() : position;
  }

  /**
   * Returns true if the running totals prove that retained positions have no events. A restore and
   * a repair leave such gaps.
   *
   * @param end the position after the last one
   */
  public boolean isGap(long topicId, long first, long end) {
    return first == end
        || IS_GAP
            .list(entities, ResultRow::flag, topicId, end, topicId, first, topicId, first, end)
            .contains(true);
  }

  /** Returns the first events of a range, without their bodies. */
  public List<StoredEvent> withoutBodies(Range range, int limit) {
    return read(range, limit, -1).found().stream().map(EventWithBody::event).toList();
  }

  /** Returns the events at these positions, removed ones included, by position. */
  public Map<Long, StoredEvent> at(long topicId, Collection<Long> positions) {
    return positions.isEmpty()
        ? Map.of()
        : AT
            .list(
                entities,
                StoredEvent::read,
                JsonList.of(Set.copyOf(positions), (position, json) -> json.write(position)),
                topicId)
            .stream()
            .collect(Collectors.toMap(StoredEvent::position, Function.identity()));
  }

  /** Returns the bodies that exist, by their positions. */
  public Map<Long, EncryptedBody> bodies(long topicId, Collection<Long> positions) {
    if (positions.isEmpty()) {
      return Map.of();
    }
    SqlStatement.RowMapper<Map.Entry<Long, EncryptedBody>> reader =
        row -> Map.entry(row.number(), EncryptedBody.of(row));
    long first = Collections.min(positions);
    long last = Collections.max(positions);
    List<Map.Entry<Long, EncryptedBody>> found =
        last - first + 1 == positions.size()
            ? CONSECUTIVE_BODIES.list(entities, reader, topicId, first, last)
            : BODIES.list(entities, reader, JsonList.ofIds(positions), topicId);
    return found.stream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  /** Returns the first event at a position or after it. */
  public Optional<EventTotals> firstFrom(long topicId, long position) {
    return FIRST_FROM.list(entities, EventTotals::read, topicId, position).stream().findFirst();
  }

  /** Returns the last event at a position or before it. */
  public Optional<EventTotals> lastUpTo(long topicId, long position) {
    return LAST_UP_TO.list(entities, EventTotals::read, topicId, position).stream().findFirst();
  }

  /**
   * Returns the first event from a position on that meets a condition, by binary search: 24
   * look-ups in 10 million events. If an event meets the condition, all later ones must meet it,
   * too.
   *
   * @param end the next position of the topic
   */
  public Optional<EventTotals> first(
      long topicId, long from, long end, Predicate<EventTotals> condition) {
    long low = from;
    long high = end;
    Optional<EventTotals> found = Optional.empty();
    while (low < high) {
      long middle = low + (high - low) / 2;
      Optional<EventTotals> event = firstFrom(topicId, middle);
      if (event.isEmpty() || condition.test(event.get())) {
        found = event;
        high = middle;
      } else {
        low = event.get().position() + 1;
      }
    }
    return found;
  }

  /** Returns the position before the first retained event that was published after a time. */
  public long publishedUntil(TopicCounters topic, Instant time) {
    return first(
                topic.topicId(),
                topic.firstPosition(),
                topic.nextPosition(),
                event -> event.publishedAt().isAfter(time))
            .map(EventTotals::position)
            .orElse(topic.nextPosition())
        - 1;
  }

  private static String inRange(String index, String condition) {
    return SqlStatement.columns("e", StoredEvent.COLUMNS)
        + ", b.encryption_key, b.body FROM topic_event e FORCE INDEX ("
        + index
        + ") LEFT JOIN topic_body b FORCE INDEX (PRIMARY)"
        + " ON b.topic_id = e.topic_id AND b.position = e.position AND e.body_bytes <= ?"
        + " WHERE e.topic_id = ? AND e.position >= ? AND e.position < ?"
        + condition
        + " ORDER BY e.position LIMIT ?";
  }
}

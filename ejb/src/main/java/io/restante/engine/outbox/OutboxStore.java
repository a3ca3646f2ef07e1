package io.restante.engine.outbox;

import io.restante.platform.database.BulkInsert;
import io.restante.platform.database.BulkUpdate;
import io.restante.platform.database.JsonList;
import io.restante.platform.database.OldestEntryFinder;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import io.restante.platform.database.TimeIndex;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Table {@code outbox}. Unfinished events are found by their type and the time when they are due. A
 * transaction that also needs other rows locks these first, and outbox rows last, lowest id first.
 *
 * <p>Many events are finished all the time, so a search begins at the first remaining one: see
 * {@link OldestEntryFinder}.
 */
@ApplicationScoped
class OutboxStore {
  private static final BulkInsert<OutboxIntent> INSERT =
      new BulkInsert<>(
          "INSERT INTO outbox (event_type, version, subject_type, subject_id, detail, state,"
              + " created_at, available_at, attempts, generation, coalesce_key)"
              + " VALUES (?, ?, ?, ?, ?, ?, ?, ?, 0, 0, ?)",
          OutboxIntent::bindTo);

  private static final String IDS =
      "JSON_TABLE(?, '$[*]' COLUMNS (id BIGINT PATH '$')) k"
          + " STRAIGHT_JOIN outbox o FORCE INDEX (PRIMARY) ON o.id = k.id";

  private static final String SELECT = "SELECT " + OutboxEvent.COLUMNS + " FROM ";
  private static final SqlStatement READ = new SqlStatement(SELECT + IDS);
  private static final SqlStatement LOCK = new SqlStatement(SELECT + IDS + " FOR UPDATE");
  private static final SqlStatement DELETE = new SqlStatement("DELETE o FROM " + IDS);

  private static final SqlStatement LOCK_UNFINISHED =
      new SqlStatement("SELECT o.id FROM " + IDS + " WHERE o.finished_at IS NULL FOR UPDATE");

  /** A finished report does not keep the name of its mailbox. */
  private static final SqlStatement MARK_DONE =
      new SqlStatement(
          "UPDATE "
              + IDS
              + " SET o.state = 'DONE', o.finished_at = ?, o.lease_until = NULL,"
              + " o.coalesce_key = NULL, o.last_error = NULL,"
              + " o.detail = IF(o.event_type = 'REPORT', '{}', o.detail)");

  private static final BulkUpdate SAVE =
      new BulkUpdate(
          "outbox o",
          """
          id BIGINT
          state VARCHAR(16)
          available_at DATETIME(3)
          lease_until DATETIME(3)
          attempts INT
          generation INT
          coalesce_key VARCHAR(64)
          last_error VARCHAR(32)
          finished_at DATETIME(3)
          """);

  private static final String DUE =
      SELECT
          + """
          outbox o FORCE INDEX (outbox_due)
            WHERE %so.due_at >= ? AND o.due_at <= ? AND o.state = ?
              AND (o.lease_until IS NULL OR o.lease_until <= ?)
            ORDER BY o.due_at LIMIT ? FOR UPDATE SKIP LOCKED
          """;

  /** The index has the type before the time, so a search in it names all types. */
  private static final String OF_ANY_TYPE =
      Stream.of(OutboxEventType.values())
          .map(type -> "'" + type + "'")
          .collect(
              Collectors.joining(
                  ", ", "outbox o FORCE INDEX (outbox_due) WHERE o.event_type IN (", ")"));

  private static final String IS_DEAD = "o.due_at IS NULL AND o.state = 'DEAD'";

  private static final String NEWEST_DEAD =
      SELECT + OF_ANY_TYPE + " AND " + IS_DEAD + " ORDER BY o.finished_at DESC, o.id DESC LIMIT ?";

  private static final String PUBLISHED =
      """
      SELECT COUNT(*) FROM (SELECT 1 FROM outbox o FORCE INDEX (outbox_due)
        WHERE %so.due_at > ? AND o.due_at <= ? AND o.state = 'PUBLISHED' LIMIT ?) p
      """;

  private static final String WAITING =
      """
      SELECT o.coalesce_key FROM JSON_TABLE(?, '$[*]' COLUMNS
          (coalesce_key VARCHAR(64) CHARACTER SET ascii COLLATE ascii_nopad_bin PATH '$')) k
        STRAIGHT_JOIN outbox o FORCE INDEX (outbox_coalesce_key) ON o.coalesce_key = k.coalesce_key
        FOR UPDATE
      """;

  private static final SqlStatement BRING_FORWARD =
      new SqlStatement(
          """
          UPDATE JSON_TABLE(?, '$[*]' COLUMNS (
              coalesce_key VARCHAR(64) CHARACTER SET ascii COLLATE ascii_nopad_bin PATH '$[0]',
              latest DATETIME(3) PATH '$[1]')) k
            STRAIGHT_JOIN outbox o FORCE INDEX (outbox_coalesce_key) ON o.coalesce_key = k.coalesce_key
            SET o.available_at = k.latest WHERE o.available_at > k.latest
          """);

  private static final SqlStatement ALL =
      new SqlStatement(
          "SELECT o.event_type, o.state, COUNT(*), MIN(o.created_at) FROM outbox o"
              + " GROUP BY o.event_type, o.state ORDER BY o.event_type, o.state");

  private static final SqlStatement NOT_DONE = notDone("o.created_at");

  /** An event that waits for room may be days old without being late, so its age is its delay. */
  private static final SqlStatement UNFINISHED =
      notDone(
          """
          IF(o.state <> 'DEAD'
              AND (o.last_error = '%s' OR o.event_type = 'REPORT' AND o.last_error IS NOT NULL),
            o.available_at, o.created_at)"""
              .formatted(OutboxEvent.NO_ROOM));

  static final TimeIndex DONE = finished(OutboxEvent.State.DONE);
  private static final TimeIndex DEAD = finished(OutboxEvent.State.DEAD);
  static final Map<OutboxEventType, TimeIndex> DUE_BY_TYPE =
      Stream.of(OutboxEventType.values())
          .collect(
              Collectors.toMap(
                  type -> type, type -> TimeIndex.of("outbox", "outbox_due", "due_at", of(type))));

  private static final Map<OutboxEventClass, TimeIndex> DUE_BY_CLASS =
      Stream.of(OutboxEventClass.values())
          .collect(Collectors.toMap(each -> each, OutboxEventClass::dueTimes));

  @PersistenceContext private EntityManager entities;
  @Inject private OldestEntryFinder oldestEntries;

  /** Stores intents in the current transaction. */
  void insert(Collection<OutboxIntent> intents) {
    INSERT.run(entities, intents);
  }

  /** Writes the changes of locked events. */
  void save(Collection<OutboxEvent> events) {
    SAVE.run(entities, events, OutboxEvent::changeableValues);
  }

  /** Marks locked events as done. */
  void markDone(SortedSet<Long> ids, Instant now) {
    if (!ids.isEmpty()) {
      MARK_DONE.execute(entities, JsonList.ofIds(ids), now);
    }
  }

  /** Deletes locked events. */
  void delete(Collection<Long> ids) {
    if (!ids.isEmpty()) {
      DELETE.execute(entities, JsonList.ofIds(ids));
    }
  }

  /** Locks the waiting events that have coalesce keys, and returns their keys. Skips nulls. */
  Set<String> lockWaiting(Stream<String> coalesceKeys) {
    return lockKeys(WAITING, coalesceKeys);
  }

  private Set<String> lockKeys(String query, Stream<String> coalesceKeys) {
    SortedSet<String> keys =
        coalesceKeys.filter(Objects::nonNull).collect(Collectors.toCollection(TreeSet::new));
    Set<String> locked = new HashSet<>();
    if (!keys.isEmpty()) {
      String json = JsonList.of(keys, (key, list) -> list.write(key));
      locked.addAll(new SqlStatement(query).list(entities, ResultRow::text, json));
    }
    return locked;
  }

  /** Makes the locked event with each coalesce key due at a time, unless it is due earlier. */
  void bringForward(Map<String, Instant> latest) {
    if (!latest.isEmpty()) {
      BRING_FORWARD.execute(
          entities,
          JsonList.of(
              latest.entrySet(),
              (entry, json) ->
                  JsonList.write(json.writeStartArray().write(entry.getKey()), entry.getValue())
                      .writeEnd()));
    }
  }

  /** Locks those events that exist. Waits for other transactions. */
  List<OutboxEvent> lock(SortedSet<Long> ids) {
    return LOCK.list(entities, OutboxEvent::read, JsonList.ofIds(ids));
  }

  /** Locks events, and returns the ids of those that are not finished. */
  List<Long> lockUnfinished(SortedSet<Long> ids) {
    return ids.isEmpty()
        ? List.of()
        : LOCK_UNFINISHED.list(entities, ResultRow::number, JsonList.ofIds(ids));
  }

  /** Returns since when the first event of a class is due or claimed. Takes no lock. */
  Optional<Instant> firstDue(OutboxEventClass events, Instant now) {
    return oldestEntries.find(DUE_BY_CLASS.get(events), now);
  }

  /** Locks due events, except those that another transaction has locked or claimed. */
  List<OutboxEvent> lockDue(OutboxEventClass events, Instant first, Instant now, int limit) {
    return lockDue(events.condition(), OutboxEvent.State.PENDING, first, now, limit);
  }

  /**
   * Locks the keys of locked events, and leaves out the events whose key a submit has locked. That
   * submit waits for the row, so a change of the key would be a deadlock.
   */
  List<OutboxEvent> withFreeKeys(List<OutboxEvent> locked) {
    Set<String> free =
        lockKeys(WAITING + " SKIP LOCKED", locked.stream().map(OutboxEvent::coalesceKey));
    return locked.stream()
        .filter(event -> event.coalesceKey() == null || free.contains(event.coalesceKey()))
        .toList();
  }

  /** Locks published events that were not carried out in time, unless they are locked. */
  List<OutboxEvent> lockLate(OutboxEventType type, Instant now, int limit) {
    return oldestEntries
        .find(DUE_BY_TYPE.get(type), now)
        .map(first -> lockDue(of(type), OutboxEvent.State.PUBLISHED, first, now, limit))
        .orElse(List.of());
  }

  private List<OutboxEvent> lockDue(
      String condition, OutboxEvent.State state, Instant first, Instant now, int limit) {
    return new SqlStatement(DUE.formatted(condition))
        .list(entities, OutboxEvent::read, first, now, state.name(), now, limit);
  }

  /**
   * Returns how many events of a type are published, counted up to a limit. Leaves out those that
   * were not carried out in time.
   */
  int published(OutboxEventType type, Instant now, int limit) {
    return published(of(type), now, limit);
  }

  /** Does the same for a class. This costs more, because it reads the rows. */
  int published(OutboxEventClass events, Instant now, int limit) {
    return published(events.condition(), now, limit);
  }

  private int published(String condition, Instant now, int limit) {
    // The clocks of the nodes may differ.
    Instant latest = now.plus(OutboxEvent.CONSUMER_TIMEOUT).plusSeconds(10);
    return new SqlStatement(PUBLISHED.formatted(condition))
        .list(entities, ResultRow::integer, now, latest, limit)
        .get(0);
  }

  /** Reads those events that exist, without a lock. They may change at any time. */
  List<OutboxEvent> read(Collection<Long> ids) {
    return READ.list(entities, OutboxEvent::read, JsonList.ofIds(ids));
  }

  /** Counts all events, by type and state. */
  List<OutboxState.Count> countAll() {
    return ALL.list(entities, OutboxStore::count);
  }

  /** Counts the events that are not done, by type and state. Reads none that is done. */
  List<OutboxState.Count> countNotDone(Instant now) {
    return count(NOT_DONE, now);
  }

  /** Does the same, with the times from which the events count as late. */
  List<OutboxState.Count> countUnfinished(Instant now) {
    return count(UNFINISHED, now);
  }

  private static SqlStatement notDone(String since) {
    return new SqlStatement(
        """
        SELECT o.event_type, o.state, COUNT(*), MIN(%s) FROM %s AND (o.due_at >= ? OR (%s))
          GROUP BY o.event_type, o.state ORDER BY o.event_type, o.state
        """
            .formatted(since, OF_ANY_TYPE, IS_DEAD));
  }

  private List<OutboxState.Count> count(SqlStatement notDone, Instant now) {
    Instant first =
        DUE_BY_TYPE.values().stream()
            .flatMap(index -> oldestEntries.find(index, now).stream())
            .min(Comparator.naturalOrder())
            .orElse(now);
    return notDone.list(entities, OutboxStore::count, first);
  }

  List<OutboxEvent> newestDead(int limit) {
    return new SqlStatement(NEWEST_DEAD).list(entities, OutboxEvent::read, limit);
  }

  Optional<OutboxEvent> find(long id) {
    return read(List.of(id)).stream().findFirst();
  }

  Optional<OutboxEvent> lock(long id) {
    return lock(new TreeSet<>(List.of(id))).stream().findFirst();
  }

  int prune(OutboxEvent.State state, Instant finishedUntil, int limit) {
    return oldestEntries.delete(
        state == OutboxEvent.State.DONE ? DONE : DEAD, finishedUntil, limit);
  }

  private static OutboxState.Count count(ResultRow row) throws SQLException {
    return new OutboxState.Count(
        OutboxEventType.valueOf(row.text()), row.text(), row.number(), row.instant());
  }

  private static String of(OutboxEventType type) {
    return "event_type = '" + type + "' AND ";
  }

  private static TimeIndex finished(OutboxEvent.State state) {
    return TimeIndex.of(
        "outbox", "outbox_finished_at", "finished_at", "state = '" + state + "' AND ");
  }
}

package io.restante.engine.outbox;

import io.restante.platform.database.BulkInsert;
import io.restante.platform.database.JsonList;
import io.restante.platform.database.OldestEntryFinder;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import io.restante.platform.database.TimeIndex;
import io.restante.platform.database.entity.EntityLookup;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.FlushModeType;
import jakarta.persistence.PersistenceContext;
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

  private static final String LOCK =
      """
      SELECT o.* FROM JSON_TABLE(:ids, '$[*]' COLUMNS (id BIGINT PATH '$')) k
        STRAIGHT_JOIN outbox o FORCE INDEX (PRIMARY) ON o.id = k.id FOR UPDATE
      """;

  private static final String DUE =
      """
      SELECT o.* FROM outbox o FORCE INDEX (outbox_due)
        WHERE o.event_type = :type AND o.due_at >= :first AND o.due_at <= :now AND o.state = :state
          AND (o.lease_until IS NULL OR o.lease_until <= :now)
        ORDER BY o.due_at LIMIT :limit FOR UPDATE SKIP LOCKED
      """;

  private static final SqlStatement PUBLISHED =
      new SqlStatement(
          """
          SELECT COUNT(*) FROM
            (SELECT 1 FROM outbox o FORCE INDEX (outbox_due)
              WHERE o.event_type = ? AND o.due_at > ? AND o.state = 'PUBLISHED' LIMIT ?) p
          """);

  private static final SqlStatement WAITING =
      new SqlStatement(
          """
          SELECT o.coalesce_key FROM JSON_TABLE(?, '$[*]' COLUMNS
              (coalesce_key VARCHAR(64) CHARACTER SET ascii COLLATE ascii_nopad_bin PATH '$')) k
            STRAIGHT_JOIN outbox o FORCE INDEX (outbox_coalesce_key) ON o.coalesce_key = k.coalesce_key
            FOR UPDATE
          """);

  private static final SqlStatement BRING_FORWARD =
      new SqlStatement(
          "UPDATE outbox FORCE INDEX (outbox_coalesce_key) SET available_at = ?"
              + " WHERE coalesce_key = ? AND available_at > ?");

  /** The condition has all types, because the index has the type before the time. */
  private static final SqlStatement UNFINISHED =
      new SqlStatement(
          """
          SELECT o.event_type, o.state, COUNT(*), MIN(o.created_at)
            FROM outbox o FORCE INDEX (outbox_due)
            WHERE o.event_type IN (%s)
              AND (o.due_at >= ? OR (o.due_at IS NULL AND o.state = 'DEAD'))
            GROUP BY o.event_type, o.state
          """
              .formatted(
                  Stream.of(EventType.values())
                      .map(type -> "'" + type + "'")
                      .collect(Collectors.joining(", "))));

  private static final TimeIndex DONE = finished(OutboxEvent.State.DONE);
  private static final TimeIndex DEAD = finished(OutboxEvent.State.DEAD);
  private static final Map<EventType, TimeIndex> DUE_BY_TYPE =
      Stream.of(EventType.values())
          .collect(
              Collectors.toMap(
                  type -> type,
                  type ->
                      TimeIndex.of(
                          "outbox", "outbox_due", "due_at", "event_type = '" + type + "' AND ")));

  @PersistenceContext private EntityManager entities;
  @Inject private OldestEntryFinder oldestEntries;

  /** Stores intents in the current transaction. */
  void insert(Collection<OutboxIntent> intents) {
    INSERT.run(entities, intents);
  }

  /** Writes the changes of locked events, so that the next statements see them. */
  void flush() {
    entities.flush();
  }

  /** Locks the waiting events that have coalesce keys, and returns their keys. Skips nulls. */
  Set<String> lockWaiting(Stream<String> coalesceKeys) {
    SortedSet<String> keys =
        coalesceKeys.filter(Objects::nonNull).collect(Collectors.toCollection(TreeSet::new));
    return keys.isEmpty()
        ? Set.of()
        : new HashSet<>(
            WAITING.list(
                entities, ResultRow::text, JsonList.of(keys, (key, json) -> json.write(key))));
  }

  /** Makes the locked event with a coalesce key due at a time, unless it is due earlier. */
  void bringForward(String coalesceKey, Instant latest) {
    BRING_FORWARD.execute(entities, latest, coalesceKey, latest);
  }

  /** Locks those events that exist. Waits for other transactions. */
  @SuppressWarnings("unchecked")
  List<OutboxEvent> lock(SortedSet<Long> ids) {
    return ids.isEmpty()
        ? List.of()
        : entities
            .createNativeQuery(LOCK, OutboxEvent.class)
            .setFlushMode(FlushModeType.COMMIT)
            .setParameter("ids", JsonList.ofIds(ids))
            .getResultList();
  }

  /**
   * Locks due events of a state, except those that another transaction has locked or claimed.
   *
   * @param state PENDING, or PUBLISHED for events that were not carried out in time
   */
  List<OutboxEvent> lockDue(OutboxEvent.State state, EventType type, Instant now, int limit) {
    return oldestEntries
        .find(DUE_BY_TYPE.get(type), now)
        .map(first -> lockDue(state, type, first, now, limit))
        .orElse(List.of());
  }

  @SuppressWarnings("unchecked")
  private List<OutboxEvent> lockDue(
      OutboxEvent.State state, EventType type, Instant first, Instant now, int limit) {
    return entities
        .createNativeQuery(DUE, OutboxEvent.class)
        .setParameter("state", state.name())
        .setParameter("type", type.name())
        .setParameter("first", first)
        .setParameter("now", now)
        .setParameter("limit", limit)
        .getResultList();
  }

  /** Returns true if an event of the type is due or claimed. Takes no lock. */
  boolean anyDue(EventType type, Instant now) {
    return oldestEntries.find(DUE_BY_TYPE.get(type), now).isPresent();
  }

  /**
   * Returns how many events of a type are published, counted up to a limit. Leaves out those that
   * were not carried out in time.
   */
  int published(EventType type, Instant now, int limit) {
    return PUBLISHED.list(entities, ResultRow::integer, type.name(), now, limit).get(0);
  }

  /** Reads an event without a lock. It may change at any time. */
  Optional<OutboxEvent> read(long id) {
    return Optional.ofNullable(EntityLookup.find(entities, OutboxEvent.class, id));
  }

  /** Returns an event that this transaction has locked. */
  OutboxEvent locked(long id) {
    return EntityLookup.find(entities, OutboxEvent.class, id);
  }

  List<OutboxState.Count> count(Collection<OutboxEvent.State> states) {
    return entities
        .createQuery(
            "select new io.restante.engine.outbox.OutboxState$Count(o.type, cast(o.state as string),"
                + " count(o), min(o.createdAt)) from OutboxEvent o where o.state in :states"
                + " group by o.type, o.state order by o.type, o.state",
            OutboxState.Count.class)
        .setParameter("states", states)
        .getResultList();
  }

  /** Counts the events that are not done, by type and state. */
  List<OutboxState.Count> countUnfinished(Instant now) {
    Instant first =
        DUE_BY_TYPE.values().stream()
            .flatMap(index -> oldestEntries.find(index, now).stream())
            .min(Comparator.naturalOrder())
            .orElse(now);
    return UNFINISHED.list(
        entities,
        row ->
            new OutboxState.Count(
                EventType.valueOf(row.text()), row.text(), row.number(), row.instant()),
        first);
  }

  List<OutboxEvent> newestDead(int limit) {
    return entities
        .createQuery(
            "select o from OutboxEvent o where o.state = :dead order by o.finishedAt desc,"
                + " o.id desc",
            OutboxEvent.class)
        .setParameter("dead", OutboxEvent.State.DEAD)
        .setMaxResults(limit)
        .getResultList();
  }

  Optional<OutboxEvent> find(long id) {
    return Optional.ofNullable(EntityLookup.find(entities, OutboxEvent.class, id));
  }

  Optional<OutboxEvent> lock(long id) {
    return Optional.ofNullable(EntityLookup.lock(entities, OutboxEvent.class, id));
  }

  int prune(OutboxEvent.State state, Instant finishedUntil, int limit) {
    return oldestEntries.delete(
        state == OutboxEvent.State.DONE ? DONE : DEAD, finishedUntil, limit);
  }

  private static TimeIndex finished(OutboxEvent.State state) {
    return TimeIndex.of(
        "outbox", "outbox_finished_at", "finished_at", "state = '" + state + "' AND ");
  }
}

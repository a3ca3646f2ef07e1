package io.restante.engine.prepared;

import io.restante.engine.resource.ResourceId;
import io.restante.engine.resource.ResourceKind;
import io.restante.platform.database.BulkInsert;
import io.restante.platform.database.JsonList;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import io.restante.platform.keys.KeyRing;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.ws.rs.DELETE;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Stores the sends and acknowledgements of each {@link PreparedCommit} in table {@code
 * prepared_part}, and the quota that they reserve in the column {@code prepared} of the resources.
 * The rows of a commit are inserted and deleted together, under the locks of all its resources. The
 * table has no other index, because it only has the commits that are in flight or in doubt.
 *
 * <p>A commit can also reserve messages of the inbox, with or without such parts. The inbox writes
 * them to {@code inbox_reservation}. The reads of commits and the mark of a restore cover both
 * tables.
 */
@ApplicationScoped
public class PreparedStore {
  /** The row of a resource that has its reservations. */
  static final Map<ResourceKind, CounterTable> COUNTERS =
      Map.of(
          ResourceKind.MAILBOX, new CounterTable("mailbox", "id"),
          ResourceKind.TOPIC, new CounterTable("topic_counter", "topic_id"),
          ResourceKind.QUEUE, new CounterTable("queue_counter", "queue_id"));

  private static final String OF_ONE = " FROM prepared_part WHERE millis = ? AND nonce = ?";
  private static final String OF_SEVERAL =
      """
       FROM JSON_TABLE(?, '$[*]' COLUMNS (millis BIGINT PATH '$[0]', nonce BIGINT PATH '$[1]')) k
      STRAIGHT_JOIN prepared_part p FORCE INDEX (PRIMARY) ON p.millis = k.millis AND p.nonce = k.nonce
      """;
  private static final List<String> PART =
      List.of(
          "kind",
          "resource_id",
          "pinned",
          "item_id",
          "body_bytes",
          "facts",
          "purpose",
          "encryption_key",
          "body");
  private static final BulkInsert<NumberedPart> INSERT =
      BulkInsert.into(
          "prepared_part",
          Stream.concat(Stream.of("millis", "nonce", "part", "origin"), PART.stream()).toList(),
          NumberedPart::bindTo);
  private static final SqlStatement DELETE_ONE = new SqlStatement("DELETE" + OF_ONE);
  private static final SqlStatement DELETE = new SqlStatement("DELETE p" + OF_SEVERAL);
  private static final SqlStatement EXISTING =
      new SqlStatement("SELECT p.millis, p.nonce" + OF_SEVERAL + " AND p.part = 0");
  private static final SqlStatement ITEM_IDS =
      new SqlStatement(
          "SELECT p.item_id, p.millis, p.nonce"
              + OF_SEVERAL
              + " WHERE p.kind = ? AND p.resource_id = ? AND p.item_id IS NOT NULL");
  private static final SqlStatement PARTS =
      new SqlStatement("SELECT " + String.join(", ", PART) + OF_ONE + " ORDER BY part");
  private static final List<SqlStatement> COMMITS =
      onBothTables(
          "SELECT millis, nonce, origin, restored FROM %s WHERE millis >= ? AND part = 0 ORDER BY millis, nonce LIMIT ?");
  private static final SqlStatement COUNTS =
      new SqlStatement("SELECT COUNT(pinned), COUNT(item_id)" + OF_ONE);
  private static final SqlStatement PINNING =
      new SqlStatement(
          "SELECT DISTINCT millis, nonce FROM prepared_part WHERE kind = ? AND resource_id = ? AND pinned IS NOT NULL LOCK IN SHARE MODE");

  /** A datasource may also lead to Restante's own table, which then has the id of its database. */
  private static final List<SqlStatement> RESTORED =
      onBothTables(
          """
          UPDATE %s SET restored = TRUE
          WHERE part = 0 AND JSON_VALUE(origin, '$[1]') NOT IN
            ('restante', COALESCE((SELECT installation FROM restante_decision WHERE id = '0'), ''))
          """);

  /** A restore gives this schema a new name, so the stored name of the table no longer holds. */
  private static final List<SqlStatement> FORGET_OWN_TABLE =
      onBothTables(
          "UPDATE %s SET origin = JSON_REPLACE(origin, '$[6]', NULL) WHERE part = 0 AND NOT restored");

  private static final SqlStatement COUNT_RESTORED =
      new SqlStatement(
          """
          SELECT COUNT(*) FROM (SELECT millis, nonce FROM prepared_part WHERE restored
            UNION SELECT millis, nonce FROM inbox_reservation WHERE restored) c
          """);
  private static final List<SqlStatement> COMMIT =
      onBothTables(
          "SELECT millis, nonce, origin, restored FROM %s WHERE millis = ? AND nonce = ? AND part = 0");

  /** Each join is by a primary key. The item of a mailbox is its sender, a space, and its id. */
  private static final SqlStatement MESSAGES =
      new SqlStatement(
          """
          SELECT CONCAT('/domains/', d.name, COALESCE(CONCAT('/queues/', q.name), CONCAT('/mailboxes/', b.name),
              CONCAT('/topics/', t.name, '/groups/', g.name), CONCAT('/topics/', t.name))),
            COALESCE(SUBSTRING_INDEX(p.item_id, ' ', -1), m.message_id, e.event_id), p.pinned IS NOT NULL
          FROM prepared_part p
          LEFT JOIN queue q ON p.kind = 'QUEUE' AND q.id = p.resource_id
          LEFT JOIN mailbox b ON p.kind = 'MAILBOX' AND b.id = p.resource_id
          LEFT JOIN topic_group g ON p.kind = 'GROUP' AND g.id = p.resource_id
          LEFT JOIN topic t ON t.id = IF(p.kind = 'TOPIC', p.resource_id, g.topic_id)
          LEFT JOIN domain d ON d.id = COALESCE(q.domain_id, b.domain_id, t.domain_id)
          LEFT JOIN queue_message m FORCE INDEX (PRIMARY) ON m.queue_id = q.id AND m.sequence = p.pinned
          LEFT JOIN topic_event e FORCE INDEX (PRIMARY) ON e.topic_id = t.id AND e.position = p.pinned
          WHERE p.millis = ? AND p.nonce = ? ORDER BY p.pinned IS NULL, p.part LIMIT ?
          """);

  @PersistenceContext private EntityManager entities;
  @Inject private KeyRing keys;

  record CounterTable(String table, String id) {}

  /** The numbers of the parts of a commit. */
  public record Counts(int acknowledgements, int sends) {}

  /**
   * A message that a commit acknowledges or sends.
   *
   * @param address null if its resource is deleted
   * @param messageId null if the received message is deleted
   */
  public record CommitMessage(String address, String messageId, boolean received) {}

  /** A part with its key. */
  record NumberedPart(PreparedCommit commit, int number, PreparedPartRow part) {
    private void bindTo(PreparedStatement row) throws SQLException {
      row.setLong(1, commit.id().millis());
      row.setLong(2, commit.id().nonce());
      row.setInt(3, number);
      row.setString(4, number == 0 ? commit.origin() : null);
      row.setString(5, part.resource().kind().name());
      row.setLong(6, part.resource().id());
      // A null number would have another type, at which the driver begins a new statement.
      row.setString(7, Objects.toString(part.pinned(), null));
      row.setString(8, part.itemId());
      row.setInt(9, part.bytes());
      row.setString(10, part.facts().json());
      row.setString(11, part.body().purpose());
      row.setString(12, Objects.toString(part.body().encryptionKey(), null));
      row.setBytes(13, part.body().bytes());
    }
  }

  /** Returns the commits from a time on, the oldest first. Takes no lock. */
  public List<PreparedCommit> commits(Instant from, int limit) {
    Map<CommitId, PreparedCommit> found =
        new TreeMap<>(
            Comparator.comparingLong(CommitId::millis).thenComparingLong(CommitId::nonce));
    for (SqlStatement query : COMMITS) {
      query
          .list(entities, PreparedCommit::read, from.toEpochMilli(), limit)
          .forEach(commit -> found.putIfAbsent(commit.id(), commit));
    }
    return found.values().stream().limit(limit).toList();
  }

  public Optional<PreparedCommit> commit(CommitId id) {
    return COMMIT.stream()
        .flatMap(
            query -> query.list(entities, PreparedCommit::read, id.millis(), id.nonce()).stream())
        .findFirst();
  }

  /** Returns the first messages of a commit, the received ones first. Takes no lock. */
  public List<CommitMessage> messages(CommitId id, int limit) {
    return MESSAGES.list(
        entities,
        row -> new CommitMessage(row.text(), row.text(), row.flag()),
        id.millis(),
        id.nonce(),
        limit);
  }

  public int countRestored() {
    return COUNT_RESTORED.list(entities, ResultRow::integer).get(0);
  }

  public Counts counts(CommitId id) {
    return COUNTS
        .list(entities, row -> new Counts(row.integer(), row.integer()), id.millis(), id.nonce())
        .get(0);
  }

  /**
   * Returns the parts of a commit, or none if it has ended. Their bodies get the current key,
   * because the tables of their resources may no longer be known to need an earlier one.
   */
  public List<PreparedPartRow> parts(CommitId id) {
    return PARTS.list(
        entities,
        row ->
            new PreparedPartRow(
                ResourceKind.valueOf(row.text()).resource(row.number()),
                row.numberOrNull(),
                row.text(),
                row.integer(),
                RecoveryFacts.parse(row.text()),
                withCurrentKey(PreparedPartRow.Body.read(row))),
        id.millis(),
        id.nonce());
  }

  /**
   * Returns the commits that pin messages of a source. Waits for the batches that are committing.
   */
  public Set<CommitId> pinning(ResourceId source) {
    return Set.copyOf(PINNING.list(entities, PreparedStore::id, source.kind().name(), source.id()));
  }

  /** Returns those of some commits that have not ended. Takes no lock. */
  public Set<CommitId> existing(Collection<CommitId> ids) {
    return ids.isEmpty()
        ? Set.of()
        : Set.copyOf(
            EXISTING.list(entities, PreparedStore::id, JsonList.of(ids, CommitId::writeTo)));
  }

  /**
   * Notes that the current commits were prepared before a restore. It skips those that this schema
   * decides, because their decisions are in the same snapshot.
   */
  public void markRestored() {
    RESTORED.forEach(update -> update.execute(entities));
    FORGET_OWN_TABLE.forEach(update -> update.execute(entities));
  }

  /** Returns the ids that some commits take in a resource. */
  List<Map.Entry<String, CommitId>> itemIds(ResourceId target, Collection<CommitId> ids) {
    return ITEM_IDS.list(
        entities,
        row -> Map.entry(row.text(), id(row)),
        JsonList.of(ids, CommitId::writeTo),
        target.kind().name(),
        target.id());
  }

  void insert(List<NumberedPart> rows) {
    INSERT.run(entities, rows);
  }

  /** Returns the number of deleted parts. */
  int delete(Collection<CommitId> ids) {
    CommitId first = ids.iterator().next();
    return ids.size() == 1
        ? DELETE_ONE.execute(entities, first.millis(), first.nonce())
        : DELETE.execute(entities, JsonList.of(ids, CommitId::writeTo));
  }

  void save(ResourceId target, SendReservations reservations) {
    CounterTable row = COUNTERS.get(target.kind());
    new SqlStatement("UPDATE " + row.table() + " SET prepared = ? WHERE " + row.id() + " = ?")
        .execute(entities, reservations.column(), target.id());
  }

  private PreparedPartRow.Body withCurrentKey(PreparedPartRow.Body body) {
    return body.encryptionKey() != null && keys.olderEncryptionKeys().contains(body.encryptionKey())
        ? body.encryptedAgain(keys).orElse(body)
        : body;
  }

  private static List<SqlStatement> onBothTables(String sql) {
    return Stream.of("prepared_part", "inbox_reservation")
        .map(table -> new SqlStatement(sql.replace("%s", table)))
        .toList();
  }

  private static CommitId id(ResultRow row) throws SQLException {
    return new CommitId(row.number(), row.number());
  }
}

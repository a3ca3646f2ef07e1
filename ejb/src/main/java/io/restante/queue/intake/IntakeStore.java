package io.restante.queue.intake;

import io.restante.engine.body.EncryptedBody;
import io.restante.engine.resource.MessageVolume;
import io.restante.platform.database.BulkInsert;
import io.restante.platform.database.JsonList;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import io.restante.platform.keys.KeyedDigest;
import io.restante.queue.QueueBacklog;
import io.restante.queue.Subqueue;
import io.restante.queue.message.MessageTerms;
import io.restante.queue.message.QueueCounterRow;
import io.restante.queue.store.ProducerMessageId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Stores the messages that applications have sent without the lock of their queue, in the staging
 * table {@code queue_intake} (the intake). Senders insert under the shared lock of the {@linkplain
 * IntakeGateStore gate}. A transaction that has locked the counters of the queue deletes the rows
 * that it has read, by their keys. So it never waits for a sender.
 *
 * <p>A search begins at the first row of the epoch, because a row with a low number may be
 * committed late. It has a value for queue and epoch, so it ends where they end (ADR 26).
 */
@ApplicationScoped
public class IntakeStore {
  private static final List<String> KEY = List.of("queue_id", "epoch", "number", "message_id");
  private static final List<String> METADATA_COLUMNS =
      List.of(
          "sent_at",
          "content_hash",
          "body_bytes",
          "not_before",
          "expires_at",
          "priority",
          "fairness_key",
          "encryption_key");
  private static final List<String> COLUMNS =
      Stream.of(KEY, METADATA_COLUMNS, List.of("body")).flatMap(List::stream).toList();

  private static final SqlStatement PASS_GATE =
      new SqlStatement(
          "SELECT epoch FROM queue_gate WHERE queue_id = ? AND version = ? LOCK IN SHARE MODE SKIP LOCKED");

  /** The epoch of a row that has not passed the gate. Its transaction deletes it at once. */
  private static final long NO_EPOCH = 0;

  /**
   * Passes the gate in the same statement. {@code INSERT … SELECT} would insert nothing at a closed
   * gate, but MariaDB 11.4.5 flushes its log at the end of each such statement.
   */
  private static final SqlStatement INSERT_ONE =
      new SqlStatement(
          "INSERT INTO queue_intake (%s) VALUES (?, COALESCE((%s), %d)%s) RETURNING epoch"
              .formatted(
                  String.join(", ", COLUMNS),
                  PASS_GATE.text(),
                  NO_EPOCH,
                  ", ?".repeat(COLUMNS.size() - 2)));

  private static final BulkInsert<StoredRow> INSERT =
      BulkInsert.into(
          "queue_intake",
          COLUMNS,
          (stored, parameters) ->
              SqlStatement.bound(
                  parameters,
                  Stream.concat(
                          Stream.of(stored.row().queueId(), stored.epoch()), values(stored.row()))
                      .toArray()));

  private static final String ON_EPOCH =
      " queue_intake i FORCE INDEX (PRIMARY) ON i.queue_id = g.queue_id AND i.epoch = g.epoch";
  private static final String ROWS = " FROM queue_gate g STRAIGHT_JOIN" + ON_EPOCH;

  /** With a join in place of the subquery, MariaDB would sort all rows of the epoch for a page. */
  private static final String SELECT =
      """
      SELECT %s, %s, IF(i.body_bytes <= ?1, i.body, NULL) FROM queue_intake i FORCE INDEX (PRIMARY)
        WHERE i.queue_id = ?2 AND i.epoch = (SELECT epoch FROM queue_gate WHERE queue_id = ?2)
      """
          .formatted(SqlStatement.columns("i", KEY), SqlStatement.columns("i", METADATA_COLUMNS));

  private static final SqlStatement PAGE =
      SqlStatement.numbered(SELECT + " ORDER BY i.number, i.message_id LIMIT ?3");
  private static final SqlStatement BY_ID =
      SqlStatement.numbered(SELECT + " AND i.message_id = ?3 LIMIT 1");
  private static final SqlStatement BY_NUMBER =
      SqlStatement.numbered(SELECT + " AND i.number = ?3");

  private static final SqlStatement GATE =
      new SqlStatement(
          "SELECT g.version, COUNT(i.number), COALESCE(SUM(i.body_bytes), 0),"
              + " COALESCE(MAX(i.body_bytes), 0) FROM queue_gate g LEFT JOIN"
              + ON_EPOCH
              + " WHERE g.queue_id = ? GROUP BY g.version");

  private static final SqlStatement BACKLOG =
      SqlStatement.numbered(
          """
          SELECT %s, w.messages - w.scheduled, w.scheduled, w.oldest FROM queue_counter c,
            (SELECT COUNT(*) AS messages, COUNT(IF(i.not_before > ?2, 1, NULL)) AS scheduled,
              MIN(IF(i.not_before > ?2, NULL, GREATEST(i.sent_at, COALESCE(i.not_before, i.sent_at))))
                AS oldest %s WHERE g.queue_id = ?1) w
            WHERE c.queue_id = ?1 AND w.messages > 0
          """
              .formatted(SqlStatement.columns("c", QueueCounterRow.COLUMNS), ROWS));

  private static final SqlStatement QUEUES_WITH_ROWS =
      new SqlStatement(
          "SELECT DISTINCT g.queue_id"
              + ROWS
              + " WHERE g.queue_id > ? ORDER BY g.queue_id LIMIT ?");

  private static final SqlStatement DELETE =
      new SqlStatement(
          """
          DELETE i FROM JSON_TABLE(?, '$[*]' COLUMNS (
            queue_id BIGINT PATH '$[0]', epoch BIGINT PATH '$[1]', number BIGINT PATH '$[2]',
            message_id VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin PATH '$[3]')) k
            STRAIGHT_JOIN queue_intake i FORCE INDEX (PRIMARY) ON i.queue_id = k.queue_id
              AND i.epoch = k.epoch AND i.number = k.number AND i.message_id = k.message_id
          """);

  private static final SqlStatement STORE_BODY =
      new SqlStatement(
          "UPDATE queue_intake SET body = ?, encryption_key = ?"
              + " WHERE queue_id = ? AND epoch = ? AND number = ? AND message_id = ?");

  @PersistenceContext private EntityManager entities;

  /** A row with the rest of its key. */
  record StoredRow(long epoch, IntakeRow row) {}

  /**
   * A gate, and the messages in its intake.
   *
   * @param largest the size of the largest message, or 0
   */
  public record Gate(long version, MessageVolume waiting, int largest) {}

  /**
   * Inserts messages of one queue. Inserts nothing and returns false if the gate has another
   * version, or if another transaction holds or wants its exclusive lock.
   */
  public boolean insert(List<IntakeRow> rows, long version) {
    IntakeRow first = rows.get(0);
    if (rows.size() == 1) {
      return insert(first, version);
    }
    List<Long> epochs = PASS_GATE.list(entities, ResultRow::number, first.queueId(), version);
    epochs.forEach(
        epoch ->
            INSERT.run(entities, rows.stream().map(row -> new StoredRow(epoch, row)).toList()));
    return !epochs.isEmpty();
  }

  private boolean insert(IntakeRow row, long version) {
    Object[] arguments =
        Stream.concat(Stream.of(row.queueId(), row.queueId(), version), values(row)).toArray();
    boolean hasPassed = INSERT_ONE.list(entities, ResultRow::number, arguments).get(0) != NO_EPOCH;
    if (!hasPassed) {
      delete(List.of(new StoredRow(NO_EPOCH, row)));
    }
    return hasPassed;
  }

  /** Returns the gate of a queue, read without a lock. */
  public Optional<Gate> gate(long queueId) {
    return GATE
        .list(
            entities,
            row ->
                new Gate(
                    row.number(), new MessageVolume(row.number(), row.number()), row.integer()),
            queueId)
        .stream()
        .findFirst();
  }

  /** Returns a message with its body, read without a lock. */
  public Optional<IntakeRow> find(ProducerMessageId id) {
    return BY_ID
        .list(entities, IntakeStore::read, Integer.MAX_VALUE, id.queueId(), id.messageId())
        .stream()
        .map(StoredRow::row)
        .findFirst();
  }

  /**
   * Returns the backlog of a queue together with its intake, at one moment. Its age is that of the
   * intake alone. Returns nothing if the intake is empty.
   */
  public Optional<QueueBacklog> backlog(long queueId, Instant now) {
    return BACKLOG.list(entities, row -> backlog(row, now), queueId, now).stream().findFirst();
  }

  /**
   * Returns the queues whose intake has rows, by ascending id.
   *
   * @param after the last id of the page before, or 0
   */
  public List<Long> queuesWithRows(long after, int limit) {
    return QUEUES_WITH_ROWS.list(entities, ResultRow::number, after, limit);
  }

  /**
   * Returns the first rows of a queue.
   *
   * @param largest larger bodies are not read
   */
  List<StoredRow> page(long queueId, int limit, int largest) {
    return PAGE.list(entities, IntakeStore::read, largest, queueId, limit);
  }

  /** Returns the rows with a number, and their bodies. Two nodes may have used the same one. */
  List<StoredRow> withNumber(long queueId, long number) {
    return BY_NUMBER.list(entities, IntakeStore::read, Integer.MAX_VALUE, queueId, number);
  }

  void delete(List<StoredRow> rows) {
    DELETE.execute(
        entities,
        JsonList.of(
            rows,
            (stored, json) ->
                json.writeStartArray()
                    .write(stored.row().queueId())
                    .write(stored.epoch())
                    .write(stored.row().number())
                    .write(stored.row().messageId())
                    .writeEnd()));
  }

  void storeBody(StoredRow stored, EncryptedBody body) {
    IntakeRow row = stored.row();
    STORE_BODY.execute(
        entities,
        body.bytes(),
        body.encryptionKey(),
        row.queueId(),
        stored.epoch(),
        row.number(),
        row.messageId());
  }

  /** Returns the values of the columns after the epoch. */
  private static Stream<Object> values(IntakeRow row) {
    MessageTerms terms = row.terms();
    return Stream.of(
        row.number(),
        terms.messageId(),
        row.sentAt(),
        terms.digest().toBytes(),
        terms.bytes(),
        terms.notBefore(),
        terms.expiresAt(),
        terms.subqueue().priorityUnlessPlain(),
        terms.subqueue().fairnessKey(),
        row.body().encryptionKey(),
        row.body().bytes());
  }

  private static StoredRow read(ResultRow row) throws SQLException {
    long queueId = row.number();
    long epoch = row.number();
    long number = row.number();
    String id = row.text();
    Instant sentAt = row.instant();
    MessageTerms terms =
        new MessageTerms(
            id,
            KeyedDigest.stored(row.bytes()),
            row.integer(),
            null,
            row.instant(),
            row.instant(),
            null,
            false,
            Subqueue.of(row.integerOrNull(), row.text()),
            null);
    EncryptedBody body = EncryptedBody.of(row);
    return new StoredRow(
        epoch, new IntakeRow(queueId, number, sentAt, terms, body.bytes() == null ? null : body));
  }

  private static QueueBacklog backlog(ResultRow row, Instant now) throws SQLException {
    QueueBacklog counted = new QueueCounterRow(row).backlog();
    long ready = row.number();
    long scheduled = row.number();
    Instant oldest = row.instant();
    Long seconds =
        oldest == null ? null : (Long) Math.max(0, Duration.between(oldest, now).toSeconds());
    return counted.readyMessages() == null
        ? new QueueBacklog(null, null, seconds, null)
        : new QueueBacklog(
            counted.readyMessages() + ready,
            counted.scheduledMessages() + scheduled,
            seconds,
            counted.pendingDeadLetterMessages());
  }
}

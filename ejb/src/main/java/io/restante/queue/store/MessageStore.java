package io.restante.queue.store;

import io.restante.engine.body.EncryptedBody;
import io.restante.platform.database.BulkInsert;
import io.restante.platform.database.JsonList;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import io.restante.queue.MessageState;
import io.restante.queue.Subqueue;
import io.restante.queue.message.AcknowledgementMark;
import io.restante.queue.message.MessageKey;
import io.restante.queue.message.MessageStatus;
import io.restante.queue.message.QueueCounterRow;
import io.restante.queue.message.QueueMessage;
import io.restante.queue.message.ReplacementTerms;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tables {@code queue_message} (clustered by queue and sequence, unique by message id) and {@code
 * queue_body}. Transactions read and write them after they have locked the queue ({@link
 * QueueStore}). Only a {@linkplain #mark mark} needs no such lock.
 *
 * <p>The statements bypass Hibernate's mapping, but use its session and transaction (ADR 22). Each
 * handles all messages of the transaction that it concerns. Their keys are one JSON parameter (ADR
 * 11).
 */
@ApplicationScoped
public class MessageStore {
  private static final List<String> COLUMN_NAMES =
      List.of(
          "queue_id",
          "sequence",
          "message_id",
          "content_hash",
          "body_bytes",
          "enqueued_at",
          "ordering_key",
          "expires_at",
          "hops",
          "state",
          "state_version",
          "generation",
          "attempts",
          "fence",
          "holder",
          "state_time",
          "place",
          "key_place",
          "reason");

  /** The columns of {@code queue_message m} that {@link #message(ResultRow)} reads. */
  public static final String COLUMNS =
      SqlStatement.columns("m", COLUMN_NAMES)
          + ", m.forward_fence, m.finished_by, m.priority, m.fairness_key, m.marked_at,"
          + " m.replace_key, m.replace_sender, m.replaces_others, m.replace_rank, m.chain_since,"
          + " m.deferred_key";

  /** The table {@code k} of the keys in one JSON parameter. */
  public static final String KEYS =
      """
      JSON_TABLE(?, '$[*]' COLUMNS (
        queue_id BIGINT PATH '$[0]', sequence BIGINT PATH '$[1]')) k
      """;

  private static final SqlStatement SENT =
      messages(
          """
          JSON_TABLE(?, '$[*]' COLUMNS (
            queue_id BIGINT PATH '$[0]',
            message_id VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin PATH '$[1]')) k
            STRAIGHT_JOIN queue_message m FORCE INDEX (queue_message_id)
              ON m.queue_id = k.queue_id AND m.message_id = k.message_id
          """);

  private static final String BY_KEYS =
      KEYS
          + " STRAIGHT_JOIN queue_message m FORCE INDEX (PRIMARY)"
          + " ON m.queue_id = k.queue_id AND m.sequence = k.sequence";

  private static final SqlStatement MESSAGES = messages(BY_KEYS);

  private static final SqlStatement LOCK = new SqlStatement(MESSAGES.text() + " FOR UPDATE");
  private static final SqlStatement LOCK_IF_FREE = new SqlStatement(LOCK.text() + " SKIP LOCKED");

  private static final SqlStatement MARK =
      SqlStatement.numbered(
          "UPDATE queue_message SET marked_at = ?4 WHERE queue_id = ?1 AND sequence = ?2"
              + " AND state = 2 AND fence = ?3 AND marked_at IS NULL AND state_time > ?4");

  private static final SqlStatement MESSAGE =
      messages(
          "queue_message m FORCE INDEX (queue_message_id)"
              + " WHERE m.queue_id = ? AND m.message_id = ?");

  /** Reads the body, too, unless it is larger than the limit. */
  public static final String WITH_BODIES =
      " LEFT JOIN queue_body b FORCE INDEX (PRIMARY)"
          + " ON b.queue_id = m.queue_id AND b.sequence = m.sequence AND m.body_bytes <= ? ";

  /** A message with a place is found by that place: see {@link MessageIndex}. */
  private static final String WITH_PLACES =
      "LEFT JOIN queue_place p FORCE INDEX (PRIMARY) ON p.queue_id = m.queue_id AND p.state = 1"
          + " AND p.place = m.sequence AND p.sequence = m.sequence ";

  private static final String IS_UNREAD =
      " AND m.state = 1 AND m.priority IS NULL AND m.ordering_key IS NULL AND p.sequence IS NULL"
          + " AND m.place = m.sequence";

  private static final SqlStatement UNREAD =
      new SqlStatement(
          "SELECT "
              + COLUMNS
              + ", b.encryption_key, b.body FROM queue_message m FORCE INDEX (PRIMARY)"
              + WITH_BODIES
              + WITH_PLACES
              + "WHERE m.queue_id = ? AND m.sequence >= ?"
              + IS_UNREAD
              + " ORDER BY m.sequence LIMIT ?");

  /** A search reads this many finished messages in about 50 ms. */
  private static final long MAX_SCANNED_FINISHED = 100_000;

  /** Passes no finished messages, because only the others have a body. */
  private static final SqlStatement UNREAD_AMONG_FINISHED =
      new SqlStatement(
          "SELECT "
              + COLUMNS
              + ", b.encryption_key, b.body FROM queue_body u FORCE INDEX (PRIMARY)"
              + " STRAIGHT_JOIN queue_message m FORCE INDEX (PRIMARY)"
              + " ON m.queue_id = u.queue_id AND m.sequence = u.sequence"
              + WITH_BODIES
              + WITH_PLACES
              + "WHERE u.queue_id = ? AND u.sequence >= ?"
              + IS_UNREAD
              + " ORDER BY u.sequence LIMIT ?");

  private static final SqlStatement REMOVE_EXPIRY =
      new SqlStatement("UPDATE " + BY_KEYS + " SET m.expires_at = NULL");

  private static final SqlStatement DELIVERABLES =
      new SqlStatement(
          "SELECT " + COLUMNS + ", b.encryption_key, b.body FROM " + BY_KEYS + WITH_BODIES);

  private static final SqlStatement READY =
      new SqlStatement(
          "SELECT "
              + COLUMNS
              + ", b.encryption_key, b.body FROM queue_place p FORCE INDEX (PRIMARY)"
              + " STRAIGHT_JOIN queue_message m FORCE INDEX (PRIMARY)"
              + " ON m.queue_id = p.queue_id AND m.sequence = p.sequence"
              + WITH_BODIES
              + "WHERE p.queue_id = ? AND p.state = 1 AND p.place >= ? ORDER BY p.place LIMIT ?");

  private static final SqlStatement BODIES =
      new SqlStatement(
          "SELECT b.queue_id, b.sequence, b.encryption_key, b.body FROM "
              + KEYS
              + " STRAIGHT_JOIN queue_body b FORCE INDEX (PRIMARY)"
              + " ON b.queue_id = k.queue_id AND b.sequence = k.sequence");

  private static final SqlStatement BODY_RANGE =
      new SqlStatement(
          "SELECT b.sequence, b.encryption_key, b.body FROM queue_body b FORCE INDEX (PRIMARY)"
              + " WHERE b.queue_id = ? AND b.sequence >= ? AND b.sequence <= ?");

  private static final BulkInsert<QueueMessage> INSERT_MESSAGES =
      BulkInsert.into(
          "queue_message",
          Stream.concat(
                  COLUMN_NAMES.stream(),
                  Stream.of(
                      "priority",
                      "fairness_key",
                      "forward_fence",
                      "replace_key",
                      "replace_sender",
                      "replaces_others",
                      "replace_rank",
                      "chain_since",
                      "deferred_key"))
              .toList(),
          MessageStore::bind);

  private static final BulkInsert<Map.Entry<MessageKey, EncryptedBody>> INSERT_BODIES =
      new BulkInsert<Map.Entry<MessageKey, EncryptedBody>>(
          "INSERT INTO queue_body (queue_id, sequence, encryption_key, body) VALUES (?, ?, ?, ?)",
          (body, row) -> {
            row.setLong(1, body.getKey().queueId());
            row.setLong(2, body.getKey().sequence());
            row.setLong(3, body.getValue().encryptionKey());
            row.setBytes(4, body.getValue().bytes());
          });

  private static final SqlStatement DELETE_BODIES =
      new SqlStatement(
          "DELETE b FROM "
              + KEYS
              + " STRAIGHT_JOIN queue_body b FORCE INDEX (PRIMARY)"
              + " ON b.queue_id = k.queue_id AND b.sequence = k.sequence");

  /** The limit ends the search at the last body, so it locks no row behind the range. */
  private static final SqlStatement DELETE_BODY_RANGE =
      new SqlStatement(
          "DELETE FROM queue_body WHERE queue_id = ? AND sequence BETWEEN ? AND ?"
              + " ORDER BY sequence LIMIT ?");

  private static final SqlStatement DELETE_MESSAGES =
      new SqlStatement(
          "DELETE m FROM "
              + KEYS
              + " STRAIGHT_JOIN queue_message m FORCE INDEX (PRIMARY)"
              + " ON m.queue_id = k.queue_id AND m.sequence = k.sequence");

  @PersistenceContext private EntityManager entities;

  /**
   * A message that can be leased.
   *
   * @param body null if it does not exist, or is larger than the limit
   */
  public record Deliverable(QueueMessage message, EncryptedBody body) {
    private static Deliverable read(ResultRow row) throws SQLException {
      return new Deliverable(MessageStore.message(row), EncryptedBody.of(row));
    }
  }

  /** Returns the messages that producers have sent with these ids. */
  public List<QueueMessage> sent(Collection<ProducerMessageId> ids) {
    return ids.isEmpty()
        ? List.of()
        : SENT.list(entities, MessageStore::message, JsonList.of(ids, ProducerMessageId::writeTo));
  }

  public List<QueueMessage> messages(Collection<MessageKey> keys) {
    return keys.isEmpty()
        ? List.of()
        : MESSAGES.list(entities, MessageStore::message, JsonList.of(keys, MessageKey::writeTo));
  }

  /**
   * Locks and returns messages, in the order of the keys.
   *
   * @param waiting if false, those that another transaction has locked are left out
   */
  List<QueueMessage> lock(List<MessageKey> keys, boolean waiting) {
    return (waiting ? LOCK : LOCK_IF_FREE)
        .list(entities, MessageStore::message, JsonList.of(keys, MessageKey::writeTo));
  }

  /** Marks a message, without the lock of its queue. Returns false unless its lease is valid. */
  public boolean mark(AcknowledgementMark mark) {
    MessageKey key = mark.message();
    return MARK.execute(entities, key.queueId(), key.sequence(), mark.fence(), mark.time()) == 1;
  }

  /** Returns a message by the id that its producer gave it. */
  public Optional<QueueMessage> message(ProducerMessageId id) {
    return MESSAGE.list(entities, MessageStore::message, id.queueId(), id.messageId()).stream()
        .findFirst();
  }

  /**
   * Returns plain messages that are leased in the order in which they arrived.
   *
   * @param first the sequence to begin with
   * @param largest larger bodies are not read
   */
  public List<Deliverable> unread(QueueCounterRow queue, long first, int limit, long largest) {
    // While no consumer runs, replaced messages collect behind the start without a limit.
    long finished = queue.nextSequence() - first - queue.waitingMessages();
    SqlStatement search = finished > MAX_SCANNED_FINISHED ? UNREAD_AMONG_FINISHED : UNREAD;
    return limit <= 0
        ? List.of()
        : search.list(entities, Deliverable::read, largest, queue.queueId(), first, limit);
  }

  /**
   * Returns plain messages that have a place of their own, in this order.
   *
   * @param first the place to begin with
   * @param largest larger bodies are not read
   */
  public List<Deliverable> ready(long queueId, long first, int limit, long largest) {
    return limit <= 0
        ? List.of()
        : READY.list(entities, Deliverable::read, largest, queueId, first, limit);
  }

  /**
   * Returns the messages that exist, whatever their states, in the order of the keys.
   *
   * @param largest larger bodies are not read
   */
  public List<Deliverable> withBodies(Collection<MessageKey> keys, long largest) {
    return DELIVERABLES.list(
        entities, Deliverable::read, JsonList.of(keys, MessageKey::writeTo), largest);
  }

  /**
   * Reads messages again, with their bodies. One statement reads both, so an unfinished message
   * without a body is damaged.
   */
  public Map<MessageKey, Deliverable> currentWithBodies(Collection<QueueMessage> earlier) {
    return earlier.isEmpty()
        ? Map.of()
        : withBodies(earlier.stream().map(QueueMessage::key).toList(), Long.MAX_VALUE).stream()
            .collect(Collectors.toMap(found -> found.message().key(), found -> found));
  }

  /** Returns the encrypted bodies that exist. */
  public Map<MessageKey, EncryptedBody> bodies(Collection<MessageKey> keys) {
    return keys.isEmpty()
        ? Map.of()
        : BODIES
            .list(
                entities,
                row -> Map.entry(new MessageKey(row.number(), row.number()), EncryptedBody.of(row)),
                JsonList.of(keys, MessageKey::writeTo))
            .stream()
            .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  /** Returns all encrypted bodies from one message of a queue up to a sequence. */
  public Map<MessageKey, EncryptedBody> bodiesFrom(MessageKey first, long last) {
    return BODY_RANGE
        .list(
            entities,
            row -> Map.entry(new MessageKey(first.queueId(), row.number()), EncryptedBody.of(row)),
            first.queueId(),
            first.sequence(),
            last)
        .stream()
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  public void insert(Collection<QueueMessage> messages, Map<MessageKey, EncryptedBody> bodies) {
    INSERT_MESSAGES.run(entities, messages);
    INSERT_BODIES.run(entities, bodies.entrySet());
  }

  /** Returns how many of the messages exist, and have the mark that the caller has read. */
  public int update(List<QueueMessage> messages) {
    return MessageUpdates.run(entities, messages);
  }

  void activateKeys(List<QueueMessage> messages) {
    if (!messages.isEmpty()) {
      MessageUpdates.activateKeys(entities, messages);
    }
  }

  void removeExpiry(Collection<MessageKey> keys) {
    if (!keys.isEmpty()) {
      REMOVE_EXPIRY.execute(entities, JsonList.of(keys, MessageKey::writeTo));
    }
  }

  public void deleteBodies(List<MessageKey> keys) {
    KeyRanges<MessageKey> keyRanges = KeyRanges.of(keys, MessageKey::precedes);
    for (List<MessageKey> range : keyRanges.ranges()) {
      MessageKey first = range.get(0);
      long last = first.sequence() + range.size() - 1;
      DELETE_BODY_RANGE.execute(entities, first.queueId(), first.sequence(), last, range.size());
    }
    if (!keyRanges.others().isEmpty()) {
      DELETE_BODIES.execute(entities, JsonList.of(keyRanges.others(), MessageKey::writeTo));
    }
  }

  /** Deletes finished messages. Their ids can be used again. */
  public void delete(Collection<MessageKey> keys) {
    if (!keys.isEmpty()) {
      DELETE_MESSAGES.execute(entities, JsonList.of(keys, MessageKey::writeTo));
    }
  }

  /** Returns a statement that reads messages from {@code queue_message m}. */
  public static SqlStatement messages(String from) {
    return new SqlStatement("SELECT " + COLUMNS + " FROM " + from);
  }

  /** Reads a message from the next columns of a row. */
  public static QueueMessage message(ResultRow row) throws SQLException {
    return new QueueMessage(
        new MessageKey(row.number(), row.number()),
        row.text(),
        row.bytes(),
        row.integer(),
        row.instant(),
        row.text(),
        row.instant(),
        row.integer(),
        new MessageStatus(
            MessageState.ofCode(row.integer()),
            row.number(),
            row.integer(),
            row.integer(),
            row.number(),
            row.text(),
            row.instant(),
            row.number(),
            row.numberOrNull(),
            row.text(),
            row.numberOrNull()),
        row.bytes(),
        Subqueue.of(row.integerOrNull(), row.text()),
        row.instant(),
        ReplacementTerms.of(
            row.text(), row.text(), row.flag(), row.numberOrNull(), row.instant(), row.text()));
  }

  private static void bind(QueueMessage message, PreparedStatement row) throws SQLException {
    MessageStatus status = message.status();
    row.setLong(1, message.key().queueId());
    row.setLong(2, message.sequence());
    row.setString(3, message.messageId());
    row.setBytes(4, message.contentHash());
    row.setInt(5, message.bytes());
    row.setObject(6, BulkInsert.utc(message.enqueuedAt()));
    row.setString(7, message.orderingKey());
    row.setObject(8, BulkInsert.utc(message.expiresAt()));
    row.setInt(9, message.hops());
    row.setInt(10, status.state().code());
    row.setLong(11, status.version());
    row.setInt(12, status.generation());
    row.setInt(13, status.attempts());
    row.setLong(14, status.fence());
    row.setString(15, status.holder());
    row.setObject(16, BulkInsert.utc(status.time()));
    row.setLong(17, status.place());
    row.setObject(18, status.keyPlace());
    row.setString(19, status.reason());
    row.setObject(20, message.subqueue().priorityUnlessPlain());
    row.setString(21, message.subqueue().fairnessKey());
    row.setObject(22, status.forwardFence());
    Optional<ReplacementTerms> replacement = Optional.ofNullable(message.replacement());
    row.setString(23, replacement.map(ReplacementTerms::activeKey).orElse(null));
    row.setString(24, replacement.map(ReplacementTerms::sender).orElse(null));
    row.setObject(25, replacement.map(ReplacementTerms::ofOthers).orElse(null));
    row.setObject(26, replacement.map(ReplacementTerms::rank).orElse(null));
    row.setObject(27, BulkInsert.utc(replacement.map(ReplacementTerms::chainSince).orElse(null)));
    row.setString(28, replacement.map(ReplacementTerms::deferredKey).orElse(null));
  }
}

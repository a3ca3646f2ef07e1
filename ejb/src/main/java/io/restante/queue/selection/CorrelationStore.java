package io.restante.queue.selection;

import io.restante.platform.database.BulkInsert;
import io.restante.platform.database.JsonList;
import io.restante.platform.database.SqlStatement;
import io.restante.queue.message.MessageKey;
import io.restante.queue.message.QueueMessage;
import io.restante.queue.store.MessageListStore;
import io.restante.queue.store.MessageStore;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Stores the {@link CorrelationIdIndex} in the tables {@code queue_correlation} and {@code
 * queue_correlation_end}. No command uses them, and they need no lock of the queue.
 *
 * <p>An extension locks the row in {@code queue_correlation_end}, and then inserts its rows. A
 * crash leaves both or neither. The first extension of a queue also waits for a shared lock on the
 * row of the queue, while it holds no other lock.
 */
@Stateless
public class CorrelationStore {
  private static final SqlStatement END =
      new SqlStatement(
          "SELECT e.last_sequence, e.probe FROM queue_correlation_end e WHERE e.queue_id = ?");

  /** Inserts nothing if the queue is deleted. */
  private static final SqlStatement BEGIN =
      new SqlStatement(
          "INSERT IGNORE INTO queue_correlation_end (queue_id, last_sequence, probe) VALUES (?, 0, ?)");

  private static final SqlStatement MOVE_END =
      new SqlStatement(
          "UPDATE queue_correlation_end SET last_sequence = ?, probe = ?"
              + " WHERE queue_id = ? AND last_sequence = ? AND probe = ?");

  /** A row exists only if its hashing key was removed. */
  private static final BulkInsert<Map.Entry<MessageKey, byte[]>> INSERT =
      BulkInsert.<Map.Entry<MessageKey, byte[]>>into(
              "queue_correlation",
              List.of("queue_id", "sequence", "hash"),
              (entry, row) -> {
                row.setLong(1, entry.getKey().queueId());
                row.setLong(2, entry.getKey().sequence());
                row.setBytes(3, entry.getValue());
              })
          .orUpdate("hash");

  private static final String OF_HASH =
      "(SELECT sequence FROM queue_correlation FORCE INDEX (queue_correlation_hash) WHERE queue_id = ?1"
          + " AND hash = ?%d AND sequence > ?4 AND sequence <= ?5 ORDER BY sequence LIMIT ?6)";

  private static final SqlStatement FIND =
      SqlStatement.numbered(
          "SELECT "
              + MessageStore.COLUMNS
              + " FROM ("
              + OF_HASH.formatted(2)
              + " UNION ALL "
              + OF_HASH.formatted(3)
              + ") c STRAIGHT_JOIN queue_message m FORCE INDEX (PRIMARY)"
              + " ON m.queue_id = ?1 AND m.sequence = c.sequence");

  private static final SqlStatement WINDOW =
      SqlStatement.numbered(
          "SELECT c.queue_id, c.sequence, b.sequence IS NULL FROM queue_correlation c FORCE INDEX (PRIMARY)"
              + " LEFT JOIN queue_body b FORCE INDEX (PRIMARY) ON b.queue_id = c.queue_id AND b.sequence = c.sequence"
              + " WHERE c.queue_id > ?1 OR c.queue_id = ?1 AND c.sequence > ?2"
              + " ORDER BY c.queue_id, c.sequence LIMIT ?3");

  private static final SqlStatement DELETE =
      new SqlStatement(
          "DELETE c FROM "
              + MessageStore.KEYS
              + " STRAIGHT_JOIN queue_correlation c FORCE INDEX (PRIMARY)"
              + " ON c.queue_id = k.queue_id AND c.sequence = k.sequence");

  @PersistenceContext private EntityManager entities;

  /**
   * How far a queue has rows.
   *
   * @param keyFingerprint identifies the hashing key of the rows. Its column is {@code probe}
   */
  public record IndexEnd(long sequence, byte[] keyFingerprint) {}

  @TransactionAttribute(TransactionAttributeType.SUPPORTS)
  public Optional<IndexEnd> end(long queueId) {
    return END.list(entities, row -> new IndexEnd(row.number(), row.bytes()), queueId).stream()
        .findFirst();
  }

  /**
   * Adds the hashes of the messages between two ends, unless another receive was faster.
   *
   * @param before null if the queue has no end yet
   */
  @TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
  public void extend(
      long queueId, IndexEnd before, IndexEnd after, Map<MessageKey, byte[]> hashes) {
    if (before == null) {
      BEGIN.execute(entities, queueId, after.keyFingerprint());
    }
    IndexEnd from = before == null ? new IndexEnd(0, after.keyFingerprint()) : before;
    if (MOVE_END.execute(
            entities,
            after.sequence(),
            after.keyFingerprint(),
            queueId,
            from.sequence(),
            from.keyFingerprint())
        == 1) {
      INSERT.run(entities, hashes.entrySet());
    }
  }

  /** Returns the first messages of a range that have one of two hashes. Some may be finished. */
  @TransactionAttribute(TransactionAttributeType.SUPPORTS)
  public MessageListStore.SearchResult find(
      MessageKey after, long last, List<byte[]> twoHashes, int limit) {
    List<QueueMessage> found =
        FIND.list(
            entities,
            MessageStore::message,
            after.queueId(),
            twoHashes.get(0),
            twoHashes.get(1),
            after.sequence(),
            last,
            limit);
    return MessageListStore.SearchResult.of(
        found.stream()
            .sorted(Comparator.comparingLong(QueueMessage::sequence))
            .limit(limit)
            .toList(),
        limit,
        last);
  }

  /** Looks at the rows after a key, and deletes those whose message has no body any more. */
  @TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
  public PruneStep prune(MessageKey after, int limit) {
    List<Map.Entry<MessageKey, Boolean>> rows =
        WINDOW.list(
            entities,
            row -> Map.entry(new MessageKey(row.number(), row.number()), row.flag()),
            after.queueId(),
            after.sequence(),
            limit);
    List<MessageKey> finished =
        rows.stream().filter(Map.Entry::getValue).map(Map.Entry::getKey).toList();
    if (!finished.isEmpty()) {
      DELETE.execute(entities, JsonList.of(finished, MessageKey::writeTo));
    }
    return new PruneStep(
        rows.size() < limit ? Optional.empty() : Optional.of(rows.get(limit - 1).getKey()),
        finished.size());
  }

  /**
   * The result of {@link #prune}.
   *
   * @param last the row after which the next step begins, or nothing at the end of the table
   */
  public record PruneStep(Optional<MessageKey> last, int deleted) {}
}

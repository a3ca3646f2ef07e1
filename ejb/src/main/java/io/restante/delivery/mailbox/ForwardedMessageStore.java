package io.restante.delivery.mailbox;

import io.restante.engine.resource.MessageVolume;
import io.restante.mailbox.service.ForwardedMessage;
import io.restante.platform.database.BulkInsert;
import io.restante.platform.database.JsonList;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Table {@code forwarded_message}: the sender of each message that a forward has stored. A row is
 * inserted in the transaction of its message, under the lock of the mailbox. The state of the
 * message decides whether the row counts. So consumers write nothing here, and no counter can be
 * wrong after a crash. Reads take no locks.
 */
@ApplicationScoped
class ForwardedMessageStore {

  /** No row has a lower key. */
  static final ForwardedMessage FIRST = new ForwardedMessage(0, 0, "", "", 0);

  private static final String MESSAGE =
      " queue_message m FORCE INDEX (queue_message_id)"
          + " ON m.queue_id = f.queue_id AND m.message_id = f.message_id"
          + " AND m.state IN (0, 1, 2, 4, 7)";
  private static final String OF_SENDERS =
      """
      SELECT f.sender, COUNT(*), SUM(f.body_bytes) FROM JSON_TABLE(?, '$[*]' COLUMNS (
          sender VARCHAR(36) CHARACTER SET ascii COLLATE ascii_nopad_bin PATH '$')) k
        STRAIGHT_JOIN forwarded_message f FORCE INDEX (PRIMARY)
          ON f.mailbox_id = ? AND f.queue_id = ? AND f.sender = k.sender
        %s GROUP BY f.sender
      """;
  private static final SqlStatement ALL = new SqlStatement(OF_SENDERS.formatted(""));
  private static final SqlStatement UNFINISHED =
      new SqlStatement(OF_SENDERS.formatted("STRAIGHT_JOIN" + MESSAGE));
  private static final SqlStatement SHARE =
      new SqlStatement(
          """
          SELECT q.id, q.max_stored_messages, r.max_pending_count_per_sender, q.max_stored_bytes,
              r.max_pending_bytes_per_sender, c.stored_messages, c.stored_bytes
            FROM mailbox r FORCE INDEX (PRIMARY)
            STRAIGHT_JOIN queue q FORCE INDEX (queue_name) ON q.domain_id = r.domain_id AND q.name = ?
            STRAIGHT_JOIN queue_counter c FORCE INDEX (PRIMARY) ON c.queue_id = q.id WHERE r.id = ?
          """);
  private static final SqlStatement WINDOW =
      SqlStatement.numbered(
          """
          SELECT f.mailbox_id, f.queue_id, f.sender, f.message_id, f.body_bytes, m.sequence IS NULL
            FROM forwarded_message f FORCE INDEX (PRIMARY) LEFT JOIN %s
            WHERE f.mailbox_id > ?1 OR f.mailbox_id = ?1 AND (f.queue_id > ?2 OR f.queue_id = ?2
              AND (f.sender > ?3 OR f.sender = ?3 AND f.message_id > ?4))
            ORDER BY f.mailbox_id, f.queue_id, f.sender, f.message_id LIMIT ?5
          """
              .formatted(MESSAGE));
  private static final SqlStatement DELETE =
      new SqlStatement(
          """
          DELETE f FROM JSON_TABLE(?, '$[*]' COLUMNS (
              mailbox_id BIGINT PATH '$[0]', queue_id BIGINT PATH '$[1]',
              sender VARCHAR(36) CHARACTER SET ascii COLLATE ascii_nopad_bin PATH '$[2]',
              message_id VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin PATH '$[3]')) k
            STRAIGHT_JOIN forwarded_message f FORCE INDEX (PRIMARY) ON f.mailbox_id = k.mailbox_id
              AND f.queue_id = k.queue_id AND f.sender = k.sender AND f.message_id = k.message_id
          """);
  private static final BulkInsert<ForwardedMessage> INSERT =
      BulkInsert.into(
          "forwarded_message",
          List.of("mailbox_id", "queue_id", "sender", "message_id", "body_bytes"),
          (m, row) ->
              SqlStatement.bound(
                  row, m.mailboxId(), m.queueId(), m.sender(), m.messageId(), m.bytes()));

  @PersistenceContext private EntityManager entities;

  /**
   * The result of {@link #prune}.
   *
   * @param last the row after which the next step begins, or null at the end of the table
   */
  record PruneStep(ForwardedMessage last, int deleted) {}

  void insert(Collection<ForwardedMessage> messages) {
    INSERT.run(entities, messages);
  }

  /** Returns nothing if the mailbox or the queue is deleted. */
  Optional<QueueShare> share(MailboxForward forward) {
    return SHARE
        .list(
            entities,
            row ->
                new QueueShare(
                    forward.mailboxId(),
                    row.number(),
                    new MessageVolume(
                        QueueShare.limit(row.number(), row.numberOrNull()),
                        QueueShare.limit(row.number(), row.numberOrNull())),
                    new MessageVolume(row.number(), row.number())),
            forward.state().queue(),
            forward.mailboxId())
        .stream()
        .findFirst();
  }

  /** Returns the unfinished messages of those senders that have some, with their dead letters. */
  Map<String, MessageVolume> unfinished(QueueShare share, Collection<String> senders) {
    return volumes(UNFINISHED, share, senders);
  }

  /** Returns an upper bound of {@link #unfinished}. It is cheaper, because it reads no message. */
  Map<String, MessageVolume> atMost(QueueShare share, Collection<String> senders) {
    return volumes(ALL, share, senders);
  }

  /**
   * Looks at the rows after a key, and deletes those whose message is finished or deleted. It locks
   * only the deleted rows, by ascending key.
   */
  PruneStep prune(ForwardedMessage after, int limit) {
    List<Map.Entry<ForwardedMessage, Boolean>> rows =
        WINDOW.list(
            entities,
            row -> Map.entry(message(row), row.flag()),
            after.mailboxId(),
            after.queueId(),
            after.sender(),
            after.messageId(),
            limit);
    List<ForwardedMessage> finished =
        rows.stream().filter(Map.Entry::getValue).map(Map.Entry::getKey).toList();
    if (!finished.isEmpty()) {
      DELETE.execute(
          entities,
          JsonList.of(
              finished,
              (message, json) ->
                  json.writeStartArray()
                      .write(message.mailboxId())
                      .write(message.queueId())
                      .write(message.sender())
                      .write(message.messageId())
                      .writeEnd()));
    }
    return new PruneStep(rows.size() < limit ? null : rows.getLast().getKey(), finished.size());
  }

  private Map<String, MessageVolume> volumes(
      SqlStatement query, QueueShare share, Collection<String> senders) {
    if (senders.isEmpty()) {
      return Map.of();
    }
    return query
        .list(
            entities,
            row -> Map.entry(row.text(), new MessageVolume(row.number(), row.number())),
            JsonList.of(senders, (sender, json) -> json.write(sender)),
            share.mailboxId(),
            share.queueId())
        .stream()
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  private static ForwardedMessage message(ResultRow row) throws SQLException {
    return new ForwardedMessage(row.number(), row.number(), row.text(), row.text(), row.integer());
  }
}

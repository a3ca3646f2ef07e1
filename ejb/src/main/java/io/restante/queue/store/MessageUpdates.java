package io.restante.queue.store;

import io.restante.platform.database.JsonList;
import io.restante.platform.database.SqlStatement;
import io.restante.queue.message.MessageStatus;
import io.restante.queue.message.QueueMessage;
import jakarta.json.stream.JsonGenerator;
import jakarta.persistence.EntityManager;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;

/** The statements of {@link MessageStore} that write transitions of messages. */
final class MessageUpdates {
  private static final SqlStatement UPDATE =
      new SqlStatement(
          """
          UPDATE JSON_TABLE(?, '$[*]' COLUMNS (
            queue_id BIGINT PATH '$[0]',
            sequence BIGINT PATH '$[1]',
            state TINYINT PATH '$[2]',
            state_version BIGINT PATH '$[3]',
            generation INT PATH '$[4]',
            attempts INT PATH '$[5]',
            fence BIGINT PATH '$[6]',
            holder VARCHAR(36) CHARACTER SET ascii PATH '$[7]',
            state_time DATETIME(3) PATH '$[8]',
            place BIGINT PATH '$[9]',
            key_place BIGINT PATH '$[10]',
            reason VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin PATH '$[11]',
            finished_by VARCHAR(32) CHARACTER SET ascii PATH '$[12]',
            forward_fence BIGINT PATH '$[13]',
            marked_at DATETIME(3) PATH '$[14]')) k
            STRAIGHT_JOIN queue_message m FORCE INDEX (PRIMARY)
              ON m.queue_id = k.queue_id AND m.sequence = k.sequence
            SET m.state = k.state, m.state_version = k.state_version, m.generation = k.generation,
              m.attempts = k.attempts, m.fence = k.fence, m.holder = k.holder,
              m.state_time = k.state_time, m.place = k.place, m.key_place = k.key_place,
              m.reason = k.reason, m.finished_by = UNHEX(k.finished_by),
              m.forward_fence = k.forward_fence, m.marked_at = NULL
            WHERE m.marked_at <=> k.marked_at
          """);

  /** The limit ends the search at the last message, so it locks no row behind the range. */
  private static final SqlStatement UPDATE_RANGE =
      new SqlStatement(
          """
          UPDATE queue_message FORCE INDEX (PRIMARY)
            SET state = ?, state_version = ?, attempts = ?, fence = sequence + ?, holder = ?,
              state_time = ?, reason = ?, finished_by = ?, forward_fence = NULL
            WHERE queue_id = ? AND sequence BETWEEN ? AND ? AND marked_at IS NULL
            ORDER BY sequence LIMIT ?
          """);

  private static final SqlStatement ACTIVATE_KEYS =
      new SqlStatement(
          """
          UPDATE JSON_TABLE(?, '$[*]' COLUMNS (
            queue_id BIGINT PATH '$[0]', sequence BIGINT PATH '$[1]',
            replace_rank BIGINT PATH '$[2]', chain_since DATETIME(3) PATH '$[3]')) k
            STRAIGHT_JOIN queue_message m FORCE INDEX (PRIMARY)
              ON m.queue_id = k.queue_id AND m.sequence = k.sequence
            SET m.replace_key = m.deferred_key, m.replace_rank = k.replace_rank,
              m.chain_since = k.chain_since
          """);

  private MessageUpdates() {}

  /** Stores that the deferred keys of messages have taken effect. */
  static void activateKeys(EntityManager entities, List<QueueMessage> messages) {
    ACTIVATE_KEYS.execute(
        entities,
        JsonList.of(
            messages,
            (message, json) -> {
              json.writeStartArray().write(message.key().queueId()).write(message.sequence());
              JsonList.write(json, message.replacement().rank());
              JsonList.write(json, message.replacement().chainSince()).writeEnd();
            }));
  }

  /** Returns how many of the messages exist, and have the mark that the caller has read. */
  static int run(EntityManager entities, List<QueueMessage> messages) {
    // A bean with one slot waits for each pin, and the plain statement takes half the time.
    if (messages.size() == 1 && messages.get(0).isPinned() && fitsRange(messages.get(0))) {
      return updateRange(entities, messages);
    }
    KeyRanges<QueueMessage> keyRanges = KeyRanges.of(messages, MessageUpdates::continues);
    int updated = keyRanges.ranges().stream().mapToInt(range -> updateRange(entities, range)).sum();
    return keyRanges.others().isEmpty()
        ? updated
        : updated
            + UPDATE.execute(entities, JsonList.of(keyRanges.others(), MessageUpdates::write));
  }

  /** Returns true if two neighbours get the same values, apart from their fences. */
  private static boolean continues(QueueMessage before, QueueMessage next) {
    MessageStatus first = before.status();
    MessageStatus second = next.status();
    return before.key().precedes(next.key())
        && fitsRange(before)
        && fitsRange(next)
        && first.fence() + 1 == second.fence()
        && first.state() == second.state()
        && first.version() == second.version()
        && first.attempts() == second.attempts()
        && first.holder().equals(second.holder())
        && first.time().equals(second.time())
        && Objects.equals(first.reason(), second.reason())
        && Arrays.equals(before.finishedBy(), next.finishedBy());
  }

  /** A message in its first place has never had another generation, place or place of its key. */
  private static boolean fitsRange(QueueMessage message) {
    return message.place() == message.sequence()
        && message.markedAt() == null
        && message.status().forwardFence() == null;
  }

  private static int updateRange(EntityManager entities, List<QueueMessage> range) {
    QueueMessage first = range.get(0);
    MessageStatus status = first.status();
    return UPDATE_RANGE.execute(
        entities,
        status.state().code(),
        status.version(),
        status.attempts(),
        status.fence() - first.sequence(),
        status.holder(),
        status.time().truncatedTo(ChronoUnit.MILLIS),
        status.reason(),
        first.finishedBy(),
        first.key().queueId(),
        first.sequence(),
        first.sequence() + range.size() - 1,
        range.size());
  }

  private static void write(QueueMessage message, JsonGenerator json) {
    MessageStatus status = message.status();
    json.writeStartArray()
        .write(message.key().queueId())
        .write(message.sequence())
        .write(status.state().code())
        .write(status.version())
        .write(status.generation())
        .write(status.attempts())
        .write(status.fence())
        .write(status.holder());
    JsonList.write(json, status.time()).write(status.place());
    JsonList.write(json, status.keyPlace());
    JsonList.write(json, status.reason()).write(HexFormat.of().formatHex(message.finishedBy()));
    JsonList.write(json, status.forwardFence());
    JsonList.write(json, message.markedAt()).writeEnd();
  }
}

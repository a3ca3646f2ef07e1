package io.restante.queue.store;

import io.restante.database.BulkInsert;
import io.restante.database.JsonList;
import io.restante.database.Row;
import io.restante.database.Sql;
import io.restante.queue.message.MessageKey;
import io.restante.queue.message.QueueMessage;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/**
 * Table {@code queue_timer}, clustered by queue and due time. Transactions read and write it after
 * they have locked the queue ({@link QueueStore}).
 */
@ApplicationScoped
public class TimerStore {
  private static final BulkInsert<MessageTimer> INSERT =
      new BulkInsert<>(
          "INSERT INTO queue_timer (queue_id, due_at, first_sequence, last_sequence)"
              + " VALUES (?, ?, ?, ?)"
              + " ON DUPLICATE KEY UPDATE last_sequence = GREATEST(last_sequence, VALUE(last_sequence))",
          MessageTimer::bindTo);

  private static final Sql DUE =
      new Sql(
          "SELECT queue_id, due_at, first_sequence, last_sequence"
              + " FROM queue_timer FORCE INDEX (PRIMARY)"
              + " WHERE queue_id = ? AND due_at >= ? AND due_at <= ?"
              + " ORDER BY due_at, first_sequence LIMIT ?");

  private static final Sql NEXT =
      new Sql(
          "SELECT due_at FROM queue_timer FORCE INDEX (PRIMARY) WHERE queue_id = ? AND due_at > ?"
              + " ORDER BY due_at LIMIT 1");

  private static final Sql DELETE =
      new Sql(
          """
          DELETE t FROM JSON_TABLE(?, '$[*]' COLUMNS (
            queue_id BIGINT PATH '$[0]', due_at DATETIME(3) PATH '$[1]',
            first_sequence BIGINT PATH '$[2]')) k
            STRAIGHT_JOIN queue_timer t FORCE INDEX (PRIMARY) ON t.queue_id = k.queue_id
              AND t.due_at = k.due_at AND t.first_sequence = k.first_sequence
          """);

  private static final Sql DUE_MESSAGES =
      MessageStore.messages(
          "queue_message m FORCE INDEX (PRIMARY)"
              + " WHERE m.queue_id = ? AND m.sequence >= ? AND m.sequence <= ?"
              + " AND (m.state IN (0, 2) AND m.state_time <= ?"
              + " OR m.state IN (0, 1) AND m.expires_at <= ?) ORDER BY m.sequence LIMIT ?");

  @PersistenceContext private EntityManager entities;
  @Inject private MessageStore messages;

  /**
   * The due messages of a queue.
   *
   * @param messages may have messages that have changed since, and are not due any more
   * @param next when the next timer is due, or null if there is none
   * @param complete false if more messages are due
   */
  public record Due(List<QueueMessage> messages, Instant next, boolean complete) {}

  public void insert(Collection<MessageTimer> timers) {
    INSERT.run(entities, MessageTimer.join(timers));
  }

  /**
   * Returns due messages, the longest due first. Deletes the timers that are not needed any more.
   *
   * @param first no timer is due earlier
   * @param limit the greatest number of timers. There can be up to twice as many messages
   */
  public Due take(long queueId, Instant first, Instant now, int limit) {
    List<MessageTimer> timers = DUE.list(entities, TimerStore::timer, queueId, first, now, limit);
    if (timers.isEmpty()) {
      return new Due(List.of(), next(queueId, now), true);
    }
    List<QueueMessage> found =
        new ArrayList<>(
            messages.messages(
                timers.stream()
                    .filter(MessageTimer::isForOne)
                    .map(timer -> new MessageKey(queueId, timer.first()))
                    .distinct()
                    .toList()));
    for (MessageTimer range : MessageTimer.ranges(timers)) {
      List<QueueMessage> due =
          DUE_MESSAGES.list(
              entities,
              MessageStore::message,
              queueId,
              range.first(),
              range.last(),
              now,
              now,
              limit);
      found.addAll(due);
      if (due.size() == limit) {
        return new Due(sorted(found), first, false);
      }
    }
    DELETE.execute(entities, JsonList.of(timers, MessageTimer::writeTo));
    boolean complete = timers.size() < limit;
    return new Due(
        sorted(found), complete ? next(queueId, now) : timers.get(limit - 1).dueAt(), complete);
  }

  private Instant next(long queueId, Instant now) {
    return NEXT.list(entities, Row::instant, queueId, now).stream().findFirst().orElse(null);
  }

  private static List<QueueMessage> sorted(List<QueueMessage> found) {
    return found.stream()
        .sorted(
            Comparator.comparing(
                    QueueMessage::dueAt, Comparator.nullsLast(Comparator.naturalOrder()))
                .thenComparing(QueueMessage::sequence))
        .toList();
  }

  private static MessageTimer timer(Row row) throws java.sql.SQLException {
    return new MessageTimer(row.number(), row.instant(), row.number(), row.number());
  }
}

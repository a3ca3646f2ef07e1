package io.restante.queue.store;

import io.restante.platform.database.JsonList;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import io.restante.platform.database.UnionAllQuery;
import io.restante.queue.MessageState;
import io.restante.queue.message.MessageKey;
import io.restante.queue.message.MessageStatus;
import io.restante.queue.message.QueueMessage;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Stores each {@link MessageTimer} in table {@code queue_timer}, clustered by queue and due time.
 * Transactions read and write it after they have locked the queue ({@link QueueStore}).
 */
@ApplicationScoped
public class TimerStore {
  private static final String INTO =
      "INSERT INTO queue_timer (queue_id, due_at, first_sequence, last_sequence) ";

  private static final String OR_EXTEND =
      " ON DUPLICATE KEY UPDATE last_sequence = GREATEST(last_sequence, VALUE(last_sequence))";

  private static final SqlStatement INSERT_ONE =
      new SqlStatement(INTO + "VALUES (?, ?, ?, ?)" + OR_EXTEND);

  /** Before MariaDB 11.5, Connector/J would send a batch of such inserts row by row. */
  private static final SqlStatement INSERT_SEVERAL =
      new SqlStatement(
          INTO
              + "SELECT * FROM JSON_TABLE(?, '$[*]' COLUMNS (queue BIGINT PATH '$[0]',"
              + " due DATETIME(3) PATH '$[1]', low BIGINT PATH '$[2]', high BIGINT PATH '$[3]')) k"
              + OR_EXTEND);

  private static final SqlStatement DUE =
      new SqlStatement(
          "SELECT queue_id, due_at, first_sequence, last_sequence"
              + " FROM queue_timer FORCE INDEX (PRIMARY)"
              + " WHERE queue_id = ? AND due_at >= ? AND due_at <= ?"
              + " ORDER BY due_at, first_sequence LIMIT ?");

  private static final SqlStatement DUE_AFTER =
      SqlStatement.numbered(
          "SELECT queue_id, due_at, first_sequence, last_sequence"
              + " FROM queue_timer FORCE INDEX (PRIMARY) WHERE queue_id = ?1"
              + " AND (due_at > ?2 OR due_at = ?2 AND first_sequence > ?3) AND due_at <= ?4"
              + " ORDER BY due_at, first_sequence LIMIT ?5");
  private static final SqlStatement NEXT =
      new SqlStatement(
          "SELECT due_at FROM queue_timer FORCE INDEX (PRIMARY) WHERE queue_id = ? AND due_at > ?"
              + " ORDER BY due_at LIMIT 1");

  /** The timers and the messages up to which a queue shares the statements of other queues. */
  private static final int SHARED_TIMER_LIMIT = 8;

  private static final int SHARED_MESSAGE_LIMIT = 64;

  /** The most timers, and the most messages of each, that a search for leases reads. */
  private static final int LEASE_SEARCH_LIMIT = 20_000;

  private static final UnionAllQuery FIRST_TIMERS =
      new UnionAllQuery(
          "SELECT queue_id, due_at, first_sequence, last_sequence"
              + " FROM queue_timer FORCE INDEX (PRIMARY)"
              + " WHERE queue_id = ? AND due_at >= ? ORDER BY due_at, first_sequence LIMIT ?",
          List.of(0L, Instant.EPOCH, 0),
          union -> union);

  private static final SqlStatement DELETE =
      new SqlStatement(
          """
          DELETE t FROM JSON_TABLE(?, '$[*]' COLUMNS (
            queue_id BIGINT PATH '$[0]', due_at DATETIME(3) PATH '$[1]',
            first_sequence BIGINT PATH '$[2]')) k
            STRAIGHT_JOIN queue_timer t FORCE INDEX (PRIMARY) ON t.queue_id = k.queue_id
              AND t.due_at = k.due_at AND t.first_sequence = k.first_sequence
          """);

  /**
   * Leaves out new messages that wait to join their groups. Each has a timer of its own. If many
   * are due, a range would find some before their turn.
   */
  private static final SqlStatement DUE_MESSAGES =
      MessageStore.messages(
          "queue_message m FORCE INDEX (PRIMARY)"
              + " WHERE m.queue_id = ? AND m.sequence >= ? AND m.sequence <= ?"
              + " AND (m.state IN (0, 2) AND m.state_time <= ?"
              + " OR m.state IN (0, 1) AND m.expires_at <= ?)"
              + " AND NOT (m.key_place <=> "
              + MessageStatus.OUTSIDE_GROUP
              + " AND m.generation = 1) ORDER BY m.sequence LIMIT ?");

  @PersistenceContext private EntityManager entities;
  @Inject private MessageStore messages;

  /**
   * The due messages of a queue.
   *
   * @param messages may have messages that have changed since, and are not due any more
   * @param next when the next timer is due, or null if there is none
   * @param complete false if more messages are due
   */
  public record DueMessages(List<QueueMessage> messages, Instant next, boolean complete) {}

  /**
   * The messages of timers that stay in the table.
   *
   * @param last the timer after which the next search continues
   * @param complete false if more messages are due
   */
  public record PeekedMessages(List<QueueMessage> messages, MessageTimer last, boolean complete) {}

  void insert(List<MessageTimer> timers) {
    if (timers.size() == 1) {
      MessageTimer one = timers.get(0);
      Instant due = one.dueAt().truncatedTo(ChronoUnit.MILLIS);
      INSERT_ONE.execute(entities, one.queueId(), due, one.first(), one.last());
    } else if (!timers.isEmpty()) {
      INSERT_SEVERAL.execute(entities, JsonList.of(timers, MessageTimer::writeTo));
    }
  }

  void delete(List<MessageTimer> timers) {
    if (!timers.isEmpty()) {
      DELETE.execute(entities, JsonList.of(timers, MessageTimer::writeTo));
    }
  }

  /**
   * Returns due messages, the longest due first. Deletes the timers that are not needed any more.
   *
   * @param first no timer is due earlier
   * @param limit the greatest number of timers. There can be up to twice as many messages
   */
  public DueMessages take(long queueId, Instant first, Instant now, int limit) {
    List<MessageTimer> timers = DUE.list(entities, TimerStore::timer, queueId, first, now, limit);
    if (timers.isEmpty()) {
      return new DueMessages(List.of(), next(queueId, now), true);
    }
    List<QueueMessage> found = ofSingleTimers(queueId, timers);
    for (MessageTimer range : MessageTimer.ranges(timers)) {
      List<QueueMessage> due = dueIn(range, now, now, limit);
      found.addAll(due);
      if (due.size() == limit) {
        return new DueMessages(sorted(found), first, false);
      }
    }
    delete(timers);
    boolean complete = timers.size() < limit;
    return new DueMessages(
        sorted(found), complete ? next(queueId, now) : timers.get(limit - 1).dueAt(), complete);
  }

  /**
   * Does {@link #take} for several queues, with three statements. Leaves out the queues with many
   * due timers or messages.
   *
   * @param firstTimers for up to {@link UnionAllQuery#MAX_PARTS} queues, a time before which no
   *     timer is due
   */
  public Map<Long, DueMessages> takeFew(Map<Long, Instant> firstTimers, Instant now) {
    Map<Long, List<MessageTimer>> read = firstTimers(firstTimers);
    Map<Long, Instant> next = new HashMap<>();
    List<MessageTimer> taken = new ArrayList<>();
    for (long queueId : firstTimers.keySet()) {
      List<MessageTimer> timers = read.getOrDefault(queueId, List.of());
      List<MessageTimer> due =
          timers.stream().filter(timer -> !timer.dueAt().isAfter(now)).toList();
      if (due.size() < SHARED_TIMER_LIMIT
          && due.stream().mapToLong(MessageTimer::size).sum() <= SHARED_MESSAGE_LIMIT) {
        taken.addAll(due);
        next.put(queueId, due.size() < timers.size() ? timers.get(due.size()).dueAt() : null);
      }
    }
    Map<Long, List<QueueMessage>> found =
        messages.messages(taken.stream().flatMap(MessageTimer::keys).distinct().toList()).stream()
            .collect(Collectors.groupingBy(message -> message.key().queueId()));
    delete(taken);
    Map<Long, DueMessages> all = new HashMap<>();
    next.forEach(
        (queueId, time) ->
            all.put(
                queueId,
                new DueMessages(sorted(found.getOrDefault(queueId, List.of())), time, true)));
    return all;
  }

  /**
   * Returns the messages whose leases or delays have ended, and maybe others. Deletes no timer.
   *
   * @param limit as in {@link #take}
   */
  public PeekedMessages peek(MessageTimer after, Instant now, int limit) {
    long queueId = after.queueId();
    List<MessageTimer> timers =
        DUE_AFTER.list(
            entities, TimerStore::timer, queueId, after.dueAt(), after.first(), now, limit);
    if (timers.isEmpty()) {
      return new PeekedMessages(List.of(), after, true);
    }
    List<QueueMessage> found = ofSingleTimers(queueId, timers);
    for (MessageTimer range : MessageTimer.ranges(timers)) {
      List<QueueMessage> due = dueIn(range, now, Instant.EPOCH, limit);
      found.addAll(due);
      if (due.size() == limit) {
        return new PeekedMessages(sorted(found), after, false);
      }
    }
    return new PeekedMessages(sorted(found), timers.get(timers.size() - 1), timers.size() < limit);
  }

  /** Returns the leased messages whose leases end up to a time. Takes no lock. */
  public List<QueueMessage> leased(long queueId, Instant until) {
    List<MessageTimer> timers =
        DUE.list(entities, TimerStore::timer, queueId, Instant.EPOCH, until, LEASE_SEARCH_LIMIT);
    List<QueueMessage> found = ofSingleTimers(queueId, timers);
    MessageTimer.ranges(timers)
        .forEach(range -> found.addAll(dueIn(range, until, until, LEASE_SEARCH_LIMIT)));
    return found.stream().filter(message -> message.state() == MessageState.LEASED).toList();
  }

  private List<QueueMessage> ofSingleTimers(long queueId, List<MessageTimer> timers) {
    return new ArrayList<>(
        messages.messages(
            timers.stream()
                .filter(MessageTimer::isForOne)
                .map(timer -> new MessageKey(queueId, timer.first()))
                .distinct()
                .toList()));
  }

  private List<QueueMessage> dueIn(MessageTimer range, Instant now, Instant expiredBy, int limit) {
    return DUE_MESSAGES.list(
        entities,
        MessageStore::message,
        range.queueId(),
        range.first(),
        range.last(),
        now,
        expiredBy,
        limit);
  }

  /** Returns the first timers of queues, the earliest first. */
  private Map<Long, List<MessageTimer>> firstTimers(Map<Long, Instant> starts) {
    List<List<?>> parts = new ArrayList<>();
    starts.forEach((queueId, start) -> parts.add(List.of(queueId, start, SHARED_TIMER_LIMIT)));
    return FIRST_TIMERS.list(entities, TimerStore::timer, parts).stream()
        .sorted(Comparator.comparing(MessageTimer::dueAt))
        .collect(Collectors.groupingBy(MessageTimer::queueId));
  }

  private Instant next(long queueId, Instant now) {
    return NEXT.list(entities, ResultRow::instant, queueId, now).stream().findFirst().orElse(null);
  }

  private static List<QueueMessage> sorted(List<QueueMessage> found) {
    return found.stream()
        .sorted(
            Comparator.comparing(
                    QueueMessage::dueAt, Comparator.nullsLast(Comparator.naturalOrder()))
                .thenComparingLong(QueueMessage::sequence))
        .toList();
  }

  private static MessageTimer timer(ResultRow row) throws java.sql.SQLException {
    return new MessageTimer(row.number(), row.instant(), row.number(), row.number());
  }
}

package io.restante.queue.store;

import io.restante.engine.resource.HolderStore;
import io.restante.platform.database.JsonList;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import io.restante.queue.Subqueue;
import io.restante.queue.message.MessageKey;
import io.restante.queue.message.MessageSummary;
import io.restante.queue.message.QueueMessage;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Table {@code queue_message} in pages, by sequence.
 *
 * <p>A transaction takes sequences while it has locked the queue. So later commits have higher
 * sequences, and a reader misses none. All reads are without locks. In a transaction that has
 * locked the queue, they return its present state.
 *
 * <p>No index has the state, because each lease would change it. A search with a filter looks at a
 * limited number of messages. Unfinished messages are found by their bodies, because only they have
 * one. Leased messages are found by their timers ({@link LeaseRanges}).
 */
@ApplicationScoped
public class MessageListStore {
  /** The messages that one statement looks at. */
  private static final int WINDOW_SIZE = 1_000;

  /** The most statements of a search. */
  private static final int MAX_WINDOWS = 100;

  private static final String MESSAGES = "queue_message m FORCE INDEX (PRIMARY)";

  private static final String UNFINISHED =
      "queue_body b FORCE INDEX (PRIMARY) STRAIGHT_JOIN queue_message m FORCE INDEX (PRIMARY)"
          + " ON m.queue_id = b.queue_id AND m.sequence = b.sequence";

  private static final SqlStatement PAGE =
      MessageStore.messages(
          MESSAGES + " WHERE m.queue_id = ? AND m.sequence > ? ORDER BY m.sequence LIMIT ?");

  private static final SqlStatement PAGE_OF_UNFINISHED =
      MessageStore.messages(
          UNFINISHED + " WHERE b.queue_id = ? AND b.sequence > ? ORDER BY b.sequence LIMIT ?");

  private static final String UNFINISHED_IN_RANGE =
      UNFINISHED
          + " WHERE b.queue_id = ? AND b.sequence > ? AND b.sequence <= ? ORDER BY b.sequence LIMIT ?";

  private static final SqlStatement UNFINISHED_UP_TO = MessageStore.messages(UNFINISHED_IN_RANGE);

  private static final SqlStatement SUMMARIES =
      new SqlStatement(
          "SELECT m.sequence, m.message_id, m.body_bytes, m.enqueued_at, m.expires_at,"
              + " m.ordering_key, m.priority, m.fairness_key FROM "
              + UNFINISHED_IN_RANGE);

  private static final SqlStatement PENDING =
      MessageStore.messages(
          UNFINISHED
              + " WHERE b.queue_id = ? AND b.sequence > ? AND m.state = 7 ORDER BY b.sequence LIMIT ?");

  private static final SqlStatement COUNT_WAITING =
      new SqlStatement(
          "SELECT COUNT(*) FROM "
              + UNFINISHED
              + " WHERE b.queue_id = ? AND b.sequence <= ? AND m.enqueued_at <= ? AND m.state IN (0, 1)");

  private static final SqlStatement LAST =
      MessageStore.messages(
          MESSAGES + " WHERE m.queue_id = ? ORDER BY m.queue_id DESC, m.sequence DESC LIMIT 1");

  private static final String FILTER =
      " AND (? IS NULL OR IF(m.marked_at IS NULL, m.state, 3) = ?)"
          + " AND (? IS NULL OR m.ordering_key = ?)"
          + " AND (? IS NULL OR m.state = 2 AND m.marked_at IS NULL"
          + " AND (m.holder = ? OR m.holder IN (%s)))".formatted(HolderStore.OF_PRINCIPAL)
          + " AND (? IS NULL OR m.reason = ?)"
          + " ORDER BY m.sequence LIMIT ?";

  private static final SqlStatement FILTERED_RANGE =
      MessageStore.messages(
          MESSAGES + " WHERE m.queue_id = ? AND m.sequence > ? AND m.sequence <= ?" + FILTER);

  private static final SqlStatement FILTERED_SEQUENCES =
      MessageStore.messages(
          "JSON_TABLE(?, '$[*]' COLUMNS (sequence BIGINT PATH '$')) k STRAIGHT_JOIN "
              + MESSAGES
              + " ON m.sequence = k.sequence WHERE m.queue_id = ?"
              + FILTER);

  private static final SqlStatement LARGEST =
      new SqlStatement("SELECT MAX(m.body_bytes) FROM " + UNFINISHED + " WHERE b.queue_id = ?");

  @PersistenceContext private EntityManager entities;

  /**
   * The result of a search.
   *
   * @param end the search has looked at all messages up to this sequence
   * @param complete whether there are no more messages
   */
  public record SearchResult(List<QueueMessage> messages, long end, boolean complete) {
    /** Returns the result of a statement that reads at most {@code limit} rows up to a sequence. */
    public static SearchResult of(List<QueueMessage> ascending, int limit, long last) {
      boolean isComplete = ascending.size() < limit;
      return new SearchResult(
          ascending, isComplete ? last : ascending.get(limit - 1).sequence(), isComplete);
    }
  }

  private record Window(Long end, int rows) {
    private static SqlStatement of(String table) {
      return new SqlStatement(
          "SELECT MAX(w.sequence), COUNT(*) FROM (SELECT t.sequence FROM "
              + table
              + " t FORCE INDEX (PRIMARY) WHERE t.queue_id = ? AND t.sequence > ?"
              + " ORDER BY t.sequence LIMIT ?) w");
    }

    private static final SqlStatement OF_MESSAGES = of("queue_message");
    private static final SqlStatement OF_BODIES = of("queue_body");
  }

  /** Returns messages by ascending sequence. */
  public List<QueueMessage> page(long queueId, long after, int limit) {
    return PAGE.list(entities, MessageStore::message, queueId, after, limit);
  }

  /** Returns unfinished messages by ascending sequence. Leaves out those without a body. */
  public List<QueueMessage> unfinished(long queueId, long after, int limit) {
    return PAGE_OF_UNFINISHED.list(entities, MessageStore::message, queueId, after, limit);
  }

  /** Counts the scheduled and ready messages up to a sequence that were sent up to a time. */
  public long countWaiting(long queueId, long through, Instant before) {
    return COUNT_WAITING.list(entities, ResultRow::number, queueId, through, before).getFirst();
  }

  /** Returns the first unfinished messages of a range of sequences. */
  public SearchResult unfinishedUpTo(long queueId, long after, long last, int limit) {
    List<QueueMessage> found =
        after >= last
            ? List.of()
            : UNFINISHED_UP_TO.list(entities, MessageStore::message, queueId, after, last, limit);
    return SearchResult.of(found, limit, last);
  }

  /** Returns the summaries of the first unfinished messages of a range of sequences. */
  public List<MessageSummary> summaries(MessageKey after, long last, int limit) {
    return SUMMARIES.list(
        entities,
        row ->
            new MessageSummary(
                new MessageKey(after.queueId(), row.number()),
                row.text(),
                row.integer(),
                row.instant(),
                row.instant(),
                row.text(),
                Subqueue.of(row.integerOrNull(), row.text())),
        after.queueId(),
        after.sequence(),
        last,
        limit);
  }

  /** Returns messages that wait for room to be parked. May read all unfinished messages. */
  public List<QueueMessage> pending(long queueId, long after, int limit) {
    return PENDING.list(entities, MessageStore::message, queueId, after, limit);
  }

  /** Returns the message with the highest sequence. */
  public Optional<QueueMessage> last(long queueId) {
    return LAST.list(entities, MessageStore::message, queueId).stream().findFirst();
  }

  /** Searches messages by ascending sequence. */
  public SearchResult search(long queueId, MessageFilter filter, long after, int limit) {
    SqlStatement windows = filter.selectsOnlyUnfinished() ? Window.OF_BODIES : Window.OF_MESSAGES;
    List<QueueMessage> found = new ArrayList<>();
    long position = after;
    for (int i = 0; i < MAX_WINDOWS; i++) {
      Window window =
          windows
              .list(
                  entities,
                  row -> new Window(row.numberOrNull(), row.integer()),
                  queueId,
                  position,
                  WINDOW_SIZE)
              .get(0);
      if (window.rows() == 0) {
        return new SearchResult(found, position, true);
      }
      found.addAll(
          select(
              FILTERED_RANGE,
              List.of(queueId, position, window.end()),
              filter,
              limit - found.size()));
      if (found.size() == limit) {
        return new SearchResult(found, found.get(limit - 1).sequence(), false);
      }
      position = window.end();
      if (window.rows() < WINDOW_SIZE) {
        return new SearchResult(found, position, true);
      }
    }
    return new SearchResult(found, position, false);
  }

  /**
   * Does a {@link #search}, but looks for leased messages only where a lease can be. Not for a
   * transaction that has changed the queue, because its timers are written last.
   */
  public SearchResult searchCommitted(
      long queueId, MessageFilter filter, long after, int limit, Instant now) {
    Optional<LeaseRanges> leases =
        filter.selectsOnlyLeased()
            ? LeaseRanges.read(entities, queueId, after, now)
            : Optional.empty();
    return leases
        .map(ranges -> searchIn(ranges, queueId, filter, limit))
        .orElseGet(() -> search(queueId, filter, after, limit));
  }

  private SearchResult searchIn(LeaseRanges ranges, long queueId, MessageFilter filter, int limit) {
    List<QueueMessage> found = new ArrayList<>();
    for (int i = 0; i < MAX_WINDOWS && ranges.hasNext(); i++) {
      // Mostly, all messages in the ranges are leased, and the first window fills the page.
      List<Long> window = ranges.next(i == 0 ? limit : WINDOW_SIZE);
      if (!window.isEmpty()) {
        List<Object> keys = List.of(JsonList.ofIds(window), queueId);
        found.addAll(select(FILTERED_SEQUENCES, keys, filter, limit - found.size()));
      }
      if (found.size() == limit) {
        return new SearchResult(found, found.getLast().sequence(), false);
      }
    }
    return new SearchResult(found, ranges.position(), !ranges.hasNext());
  }

  /** Runs a statement that has the parameters of its keys, and then those of {@link #FILTER}. */
  private List<QueueMessage> select(
      SqlStatement statement, List<?> keys, MessageFilter filter, int limit) {
    Integer state = filter.state() == null ? null : Integer.valueOf(filter.state().code());
    String key = filter.orderingKey();
    String holder = filter.holder();
    String reason = filter.reason();
    Stream<Object> values =
        Stream.of(state, state, key, key, holder, holder, holder, reason, reason, limit);
    return statement.list(
        entities, MessageStore::message, Stream.concat(keys.stream(), values).toArray());
  }

  /**
   * Returns the size of the largest unfinished message, or 0 if there is none. Reads the rows of
   * all unfinished messages.
   */
  public int largest(long queueId) {
    return LARGEST.list(entities, ResultRow::integer, queueId).get(0);
  }
}

package io.restante.client.session;

import io.restante.client.session.store.MessageRow;
import io.restante.client.session.store.MessageTable;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/**
 * Pending messages, in the order of their sequences.
 *
 * @param nextAfterSequence the last sequence of the page if more messages were pending, or else
 *     null
 */
public record PendingPage<T>(List<T> messages, Long nextAfterSequence) {
  /** The greatest number of messages in a page. */
  public static final int MAX_SIZE = 100;

  /** Reads a page in the caller's transaction. */
  static PendingPage<MessageRow> read(
      MessageTable table, Long afterSequence, int limit, String peer) {
    long after = Objects.requireNonNullElse(afterSequence, 0L);
    if (after < 0) {
      throw new IllegalArgumentException("afterSequence must not be negative.");
    }
    if (limit < 1 || limit > MAX_SIZE) {
      throw new IllegalArgumentException("limit must be 1 to " + MAX_SIZE + ".");
    }
    List<MessageRow> rows = table.after(after, limit, peer);
    long last = rows.isEmpty() ? after : rows.get(rows.size() - 1).sequence();
    return new PendingPage<>(rows, table.existsAfter(last, peer) ? last : null);
  }

  <R> PendingPage<R> map(Function<T, R> converter) {
    return new PendingPage<>(messages.stream().map(converter).toList(), nextAfterSequence);
  }
}

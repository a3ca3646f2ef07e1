package io.restante.queue.subqueue;

import io.restante.queue.Subqueue;
import io.restante.queue.message.SubqueueTurns;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Caches the subqueues of a queue that a transaction has read or changed. A node remembers them for
 * its next transaction, as long as the queue keeps its stamp (ADR 30).
 */
public final class SubqueueCache {
  /** With more rows and messages, the next transaction begins without any. */
  private static final int MAX_CACHED = 2_000;

  private final Map<String, List<SubqueueRow>> keys = new HashMap<>();
  private final Map<Integer, LazySortedSet<SubqueueRow>> turns = new HashMap<>();
  private long storedRows;

  /** Returns the number of rows and messages. */
  public long size() {
    return rows().mapToLong(row -> 1 + row.ready().known().size()).sum();
  }

  /** Prepares for the next transaction, after all changes are written. */
  public void written() {
    if (size() > MAX_CACHED) {
      keys.clear();
      turns.clear();
    }
    keys.values().forEach(rows -> rows.removeIf(SubqueueRow::isEmpty));
    keys.values().removeIf(List::isEmpty);
    rows().forEach(SubqueueRow::written);
    turns.values().forEach(LazySortedSet::written);
    storedRows = rows().count();
  }

  boolean isEmpty() {
    return keys.isEmpty();
  }

  /** Returns how many rows of the table are known. */
  long storedRows() {
    return storedRows;
  }

  boolean hasKey(Subqueue name) {
    return keys.containsKey(SubqueueStore.key(name));
  }

  /** Returns the rows with the key of a subqueue, or none if the key is not known. */
  List<SubqueueRow> ofKey(Subqueue name) {
    return keys.getOrDefault(SubqueueStore.key(name), List.of());
  }

  /** Returns the row of a subqueue, which may be new. Its key must have been read. */
  SubqueueRow row(Subqueue name) {
    return ofKey(name).stream()
        .filter(row -> row.name().equals(name))
        .findAny()
        .orElseGet(() -> add(new SubqueueRow(name)));
  }

  /** Returns the turns of a priority. */
  LazySortedSet<SubqueueRow> turns(int priority, SubqueueTurns stored) {
    SubqueueTurns.PriorityTurns all = stored.priorities().get(priority);
    return turns.computeIfAbsent(priority, first -> new LazySortedSet<>(all.count(), all.first()));
  }

  /** Adds rows that were read. They are all rows of their keys. Known keys may have changed. */
  void include(List<SubqueueRow> read, SubqueueTurns stored) {
    for (SubqueueRow row : read.stream().filter(each -> !hasKey(each.name())).toList()) {
      add(row);
      storedRows++;
      if (row.turn() != null) {
        turns(row.name().priority(), stored).include(row.turn(), row);
      }
    }
  }

  private SubqueueRow add(SubqueueRow row) {
    keys.computeIfAbsent(SubqueueStore.key(row.name()), key -> new ArrayList<>()).add(row);
    return row;
  }

  private Stream<SubqueueRow> rows() {
    return keys.values().stream().flatMap(List::stream);
  }
}

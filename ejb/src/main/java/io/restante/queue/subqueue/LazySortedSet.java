package io.restante.queue.subqueue;

import java.util.Collection;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * A sorted set that is stored in a table and loaded on demand. It holds the rows that a transaction
 * has read or added. The table changes only after the last read of a transaction.
 */
final class LazySortedSet<T> {
  private final NavigableMap<Long, T> known = new TreeMap<>();
  private long size;
  private long unread;
  private long next;

  /**
   * @param first no element is before it
   */
  LazySortedSet(long size, long first) {
    this.size = size;
    this.unread = size;
    this.next = first;
  }

  long size() {
    return size;
  }

  /** Returns how many rows of the table are left to read. */
  long unread() {
    return unread;
  }

  /** Returns where the next read begins. */
  long next() {
    return next;
  }

  void add(long position, T element) {
    known.put(position, element);
    size++;
  }

  /** Makes an element of the table known. */
  void include(long position, T element) {
    known.put(position, element);
  }

  /** Counts a row that was read in order, whether it is still in the set or not. */
  void pass(long position) {
    unread--;
    next = position + 1;
  }

  void remove(long position) {
    known.remove(position);
    size--;
  }

  /** Takes the set as the new content of the table. */
  void written() {
    unread = size - known.headMap(next).size();
  }

  boolean knows(long position) {
    return known.containsKey(position);
  }

  /** Returns true if the first element may be one that was not read. */
  boolean needsRead() {
    return size > known.size() && (known.isEmpty() || known.firstKey() >= next);
  }

  /** Returns the known elements in their order. */
  Collection<T> known() {
    return known.values();
  }

  /** Returns a position that no element is before. */
  long first() {
    return known.isEmpty() || needsRead() ? next : known.firstKey();
  }
}

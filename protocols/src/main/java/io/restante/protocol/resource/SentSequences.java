package io.restante.protocol.resource;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The sequences of the envelopes that a link has got, as ranges. A mailbox gives its sequences
 * without gaps, so a link usually needs one range. This class is thread-safe.
 */
final class SentSequences {
  /** Beyond this, the lowest range is forgotten. Its pending envelopes may then come again. */
  static final int MAX_RANGES = 1_000;

  /** The last sequence of each range, by its first. No two ranges touch. */
  private final NavigableMap<Long, Long> ranges = new TreeMap<>();

  synchronized boolean contains(long sequence) {
    return rangeOf(sequence) != null;
  }

  /** Returns the position behind the sent sequences that directly follow a position. */
  synchronized long skip(long position) {
    Map.Entry<Long, Long> next = rangeOf(position + 1);
    return next == null ? position : next.getValue();
  }

  synchronized void add(long sequence) {
    if (!contains(sequence)) {
      Map.Entry<Long, Long> before = rangeOf(sequence - 1);
      Long endAfter = ranges.remove(sequence + 1);
      put(before == null ? sequence : before.getKey(), endAfter == null ? sequence : endAfter);
    }
  }

  synchronized void remove(long sequence) {
    Map.Entry<Long, Long> range = rangeOf(sequence);
    if (range != null) {
      ranges.remove(range.getKey());
      put(range.getKey(), sequence - 1);
      put(sequence + 1, range.getValue());
    }
  }

  private void put(long first, long last) {
    if (first <= last) {
      ranges.put(first, last);
    }
    if (ranges.size() > MAX_RANGES) {
      ranges.pollFirstEntry();
    }
  }

  private Map.Entry<Long, Long> rangeOf(long sequence) {
    Map.Entry<Long, Long> range = ranges.floorEntry(sequence);
    return range != null && range.getValue() >= sequence ? range : null;
  }
}

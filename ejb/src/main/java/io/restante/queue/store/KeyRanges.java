package io.restante.queue.store;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;

/**
 * Splits rows into ranges of consecutive keys, and the remaining rows. One statement handles each
 * range. A range costs MariaDB less for each row than a list of keys.
 *
 * @param ranges each has at least {@link #MIN_RANGE_SIZE} rows
 */
record KeyRanges<T>(List<List<T>> ranges, List<T> others) {
  /** A shorter range saves less than its own statement costs. */
  static final int MIN_RANGE_SIZE = 16;

  /**
   * @param continues whether the second row directly follows the first one in a range
   */
  static <T> KeyRanges<T> of(List<T> rows, BiPredicate<T, T> continues) {
    KeyRanges<T> keyRanges = new KeyRanges<>(new ArrayList<>(), new ArrayList<>());
    int first = 0;
    for (int end = 1; end <= rows.size(); end++) {
      if (end == rows.size() || !continues.test(rows.get(end - 1), rows.get(end))) {
        List<T> run = rows.subList(first, end);
        if (run.size() >= MIN_RANGE_SIZE) {
          keyRanges.ranges.add(run);
        } else {
          keyRanges.others.addAll(run);
        }
        first = end;
      }
    }
    return keyRanges;
  }
}

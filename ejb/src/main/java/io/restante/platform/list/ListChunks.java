package io.restante.platform.list;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Splits a list into chunks, for commands and statements that take a limited number of items. Also
 * reads a table in chunks.
 */
public final class ListChunks {
  private static final int FETCH_SIZE = 500;

  /** A table whose rows have positive ids. */
  public interface Table<T> {
    /** Returns the rows after an id, in the order of their ids. */
    List<T> after(long id, int limit);
  }

  private ListChunks() {}

  /** Returns views of the list in its order. Each but the last has {@code size} items. */
  public static <T> List<List<T>> of(List<T> all, int size) {
    List<List<T>> parts = new ArrayList<>();
    for (int from = 0; from < all.size(); from += size) {
      parts.add(all.subList(from, Math.min(all.size(), from + size)));
    }
    return parts;
  }

  /** Returns the first items that have at most {@code maxBytes} together, or one larger item. */
  public static <T> List<T> firstWithin(List<T> all, ToLongFunction<T> size, long maxBytes) {
    long bytes = 0;
    for (int i = 0; i < all.size(); i++) {
      bytes += size.applyAsLong(all.get(i));
      if (i > 0 && bytes > maxBytes) {
        return all.subList(0, i);
      }
    }
    return all;
  }

  /**
   * Returns all rows of a table. Reads the first chunk at once, and each other when it is needed.
   */
  public static <T> Stream<T> read(Table<T> table, ToLongFunction<T> id) {
    return readOn(
        table.after(0, FETCH_SIZE),
        FETCH_SIZE,
        last -> table.after(id.applyAsLong(last), FETCH_SIZE));
  }

  /**
   * Returns the rows of a first chunk and of all later ones. Reads each later chunk when it is
   * needed, until one has fewer than {@code size} rows.
   *
   * @param after reads the chunk that follows a row
   */
  public static <T> Stream<T> readOn(List<T> first, int size, Function<T, List<T>> after) {
    return Stream.iterate(
            first,
            chunk -> !chunk.isEmpty(),
            chunk -> chunk.size() < size ? List.of() : after.apply(chunk.get(chunk.size() - 1)))
        .flatMap(List::stream);
  }
}

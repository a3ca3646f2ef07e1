package io.restante.list;

import java.util.ArrayList;
import java.util.List;

/** Cuts a list into parts, for commands and statements that take a limited number of items. */
public final class Parts {
  private Parts() {}

  /** Returns views of the list in its order. Each but the last has {@code size} items. */
  public static <T> List<List<T>> of(List<T> all, int size) {
    List<List<T>> parts = new ArrayList<>();
    for (int from = 0; from < all.size(); from += size) {
      parts.add(all.subList(from, Math.min(all.size(), from + size)));
    }
    return parts;
  }
}

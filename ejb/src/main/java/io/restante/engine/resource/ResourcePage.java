package io.restante.engine.resource;

import java.util.List;
import java.util.function.Function;

/**
 * A page of a list.
 *
 * @param total how many resources the whole list had when its first page was read
 * @param nextCursor null if there is no further page
 */
public record ResourcePage<T>(List<T> items, long total, String nextCursor) {
  public boolean hasMore() {
    return nextCursor != null;
  }

  public <R> ResourcePage<R> map(Function<T, R> item) {
    return new ResourcePage<>(items.stream().map(item).toList(), total, nextCursor);
  }
}

package io.restante.engine.command;

import io.restante.error.ValidationFailedException;
import java.util.List;

/** The limit on the items of one request, for all kinds of resources. */
public final class BatchLimit {

  public static final int MAX_ITEMS = 100;

  private BatchLimit() {}

  /** Returns the items, or refuses them if they are too many. */
  public static <T> List<T> require(List<T> items) {
    if (items.size() > MAX_ITEMS) {
      throw new ValidationFailedException("items", "must have at most " + MAX_ITEMS + " elements");
    }
    return items;
  }
}

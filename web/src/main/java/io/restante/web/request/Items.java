package io.restante.web.request;

import io.restante.engine.pipeline.RequestDecision;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.error.ValidationFailedException;
import io.restante.web.json.BatchItems;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

/** The items of a batch. */
public final class Items {
  public static final int MAX = BatchItems.MAX_ITEMS;

  private Items() {}

  /**
   * Returns the items.
   *
   * @throws ValidationFailedException if the list is absent, or has more than 100
   */
  public static <T> List<T> require(List<T> items) {
    if (items == null || items.size() > MAX || items.stream().anyMatch(Objects::isNull)) {

      throw new ValidationFailedException(
          "items", "must be an array of at most " + MAX + " objects");
    }
    return items;
  }

  /**
   * Converts items, each by itself. If an item is refused, later ones with its key are refused,
   * too, so that none overtakes it.
   *
   * @param key returns the key of an item, or null if it has none
   */
  public static <I, T> List<RequestDecision<T>> convert(
      List<I> items, Function<I, Object> key, Function<I, T> conversion) {
    Set<Object> refused = new HashSet<>();
    List<RequestDecision<T>> decisions = new ArrayList<>();
    for (int i = 0; i < items.size(); i++) {
      int index = i;
      Object keyOfItem = key.apply(items.get(i));
      RequestDecision<T> decision =
          RequestDecision.from(() -> conversion.apply(BatchItems.require(items, index)));
      if (decision.refusal() == null && keyOfItem != null && refused.contains(keyOfItem)) {
        decision =
            RequestDecision.refused(
                new RestanteException(
                    ErrorCode.CONFLICT,
                    "An earlier item with the same key was refused. Send both again."));
      }
      if (decision.refusal() != null && keyOfItem != null) {
        refused.add(keyOfItem);
      }
      decisions.add(decision);
    }
    return decisions;
  }

  /** Converts items that do not depend on each other. */
  public static <I, T> List<RequestDecision<T>> convert(List<I> items, Function<I, T> conversion) {
    return convert(items, item -> null, conversion);
  }
}

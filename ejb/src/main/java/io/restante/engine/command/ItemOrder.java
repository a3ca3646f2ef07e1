package io.restante.engine.command;

import io.restante.engine.pipeline.RequestDecision;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/**
 * The order that the items of a request must keep. If an item is refused, the later items that must
 * not overtake it are refused, too:
 *
 * <ul>
 *   <li>In an ordered request, these are all items of its target.
 *   <li>Otherwise, they are the items of its target with its replace key. If they were stored, a
 *       retry of the refused item would replace them.
 * </ul>
 */
public final class ItemOrder {
  /** The order of a request whose items are independent. */
  public static final ItemOrder NONE = new ItemOrder(List.of());

  /** For each item, the items among which it keeps its place, or null. */
  private final List<Sequence> sequences;

  /**
   * @param replaceKey null for all items of the target
   */
  private record Sequence(String target, String replaceKey) {
    RestanteException refusalAfter(RestanteException earlier) {
      if (replaceKey == null) {
        return new RestanteException(
            ErrorCode.CONFLICT,
            "An earlier item with the same target was refused. Send this item again.");
      }
      // A client that retries only retryable items must retry this one together with the earlier.
      return new RestanteException(
          earlier.code().retryable() ? earlier.code() : ErrorCode.CONFLICT,
          "An earlier item with the same replaceKey was refused. Send both again in their order, or only this one.",
          earlier.retryAfter().orElse(null));
    }
  }

  private ItemOrder(List<Sequence> sequences) {
    this.sequences = sequences;
  }

  /** Returns the order of a request whose items have no replace keys. */
  public static <I> ItemOrder of(Boolean ordered, List<I> items, Function<I, String> target) {
    return of(ordered, items, target, item -> null);
  }

  /**
   * Returns the order of a request.
   *
   * @param ordered the field of the request, or null
   * @param target returns the name of an item's queue, topic or mailbox, also for a malformed item
   * @param replaceKey returns the key of an item, or null
   */
  public static <I> ItemOrder of(
      Boolean ordered, List<I> items, Function<I, String> target, Function<I, String> replaceKey) {
    boolean isOrdered = Objects.requireNonNullElse(ordered, false);
    List<Sequence> sequences = new ArrayList<>();
    for (I item : items) {
      String key = isOrdered ? null : replaceKey.apply(item);
      String name = isOrdered || key != null ? target.apply(item) : null;
      sequences.add(name == null ? null : new Sequence(name, key));
    }
    return new ItemOrder(sequences);
  }

  /** Decides the items one after the other. The decider gets no item that must wait for another. */
  public <I, T> List<RequestDecision<T>> decide(
      List<I> items, Function<I, RequestDecision<T>> decider) {
    Map<Sequence, RestanteException> refused = new HashMap<>();
    List<RequestDecision<T>> decisions = new ArrayList<>();
    for (int i = 0; i < items.size(); i++) {
      Sequence sequence = sequences.isEmpty() ? null : sequences.get(i);
      RequestDecision<T> decision =
          refused.containsKey(sequence)
              ? RequestDecision.refused(sequence.refusalAfter(refused.get(sequence)))
              : decider.apply(items.get(i));
      if (decision.refusal() != null && sequence != null) {
        refused.putIfAbsent(sequence, decision.refusal());
      }
      decisions.add(decision);
    }
    return decisions;
  }
}

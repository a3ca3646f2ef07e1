package io.restante.engine.command;

import io.restante.engine.pipeline.RequestDecision;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

/**
 * The order that the items of a request must keep. If a request is ordered and an item is refused,
 * all later items of its target are refused, too.
 */
public final class ItemOrder {
  /** The order of a request that is not ordered. */
  public static final ItemOrder NONE = new ItemOrder(List.of());

  private final List<String> targets;

  private ItemOrder(List<String> targets) {
    this.targets = targets;
  }

  /**
   * Returns the order of a request.
   *
   * @param ordered the field of the request, or null
   * @param target returns the name of an item's queue, topic or mailbox, also for a malformed item
   */
  public static <I> ItemOrder of(Boolean ordered, List<I> items, Function<I, String> target) {
    return Objects.requireNonNullElse(ordered, false)
        ? new ItemOrder(items.stream().map(target).toList())
        : NONE;
  }

  /** Decides the items one after the other. The decider gets no item that must wait for another. */
  public <I, T> List<RequestDecision<T>> decide(
      List<I> items, Function<I, RequestDecision<T>> decider) {
    Set<String> blocked = new HashSet<>();
    List<RequestDecision<T>> decisions = new ArrayList<>();
    for (int i = 0; i < items.size(); i++) {
      String target = targets.isEmpty() ? null : targets.get(i);
      RequestDecision<T> decision =
          blocked.contains(target) ? conflict() : decider.apply(items.get(i));
      if (decision.refusal() != null && target != null) {
        blocked.add(target);
      }
      decisions.add(decision);
    }
    return decisions;
  }

  private static <T> RequestDecision<T> conflict() {
    return RequestDecision.refused(
        new RestanteException(
            ErrorCode.CONFLICT,
            "An earlier item with the same target was refused. Send this item again."));
  }
}

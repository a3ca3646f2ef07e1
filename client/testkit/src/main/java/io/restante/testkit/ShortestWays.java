package io.restante.testkit;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;

/** The states that a breadth-first search has reached, each with its shortest way. */
final class ShortestWays<S> {
  private record Step<S>(S from, String event) {}

  private final S start;
  private final Map<S, Step<S>> reachedBy = new HashMap<>();
  private final Queue<S> open = new ArrayDeque<>();

  ShortestWays(S start) {
    this.start = start;
    open.add(start);
  }

  /** Returns the nearest state whose events are not tried yet, or null. */
  S next() {
    return open.poll();
  }

  void reach(S from, String event, S to) {
    if (!to.equals(start) && reachedBy.putIfAbsent(to, new Step<>(from, event)) == null) {
      open.add(to);
    }
  }

  List<String> wayTo(S end) {
    Deque<String> events = new ArrayDeque<>();
    for (Step<S> step = reachedBy.get(end); step != null; step = reachedBy.get(step.from())) {
      events.addFirst(step.event());
    }
    return List.copyOf(events);
  }
}

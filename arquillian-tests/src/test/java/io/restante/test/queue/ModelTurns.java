package io.restante.test.queue;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The turns of {@link ModelQueue}: a list of subqueues for each priority. */
final class ModelTurns {
  static final Name PLAIN = new Name(4, "");

  private final NavigableMap<Integer, List<Name>> lists = new TreeMap<>();

  /** A subqueue. Its key is empty if it has none. */
  record Name(int priority, String key) {}

  ModelTurns() {
    clear();
  }

  /** The plain messages always have a turn. */
  void clear() {
    lists.clear();
    list(PLAIN).add(PLAIN);
  }

  /** Returns all turns in their order. */
  List<Name> all() {
    return lists.descendingMap().values().stream().flatMap(List::stream).toList();
  }

  void set(Name name, boolean hasTurn) {
    if (!hasTurn) {
      list(name).remove(name);
    } else if (!list(name).contains(name)) {
      list(name).add(name);
    }
  }

  /** Moves a subqueue to the end, and before it the plain messages if it has passed them. */
  void use(Name name) {
    Collections.rotate(list(name), -1 - list(name).indexOf(name));
  }

  private List<Name> list(Name name) {
    return lists.computeIfAbsent(name.priority(), priority -> new ArrayList<>());
  }
}

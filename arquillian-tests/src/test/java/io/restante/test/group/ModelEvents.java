package io.restante.test.group;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A model of the topic that several {@link ModelGroup}s share. */
final class ModelEvents {

  /** An event of the topic. Its key is null if it has none. */
  record Event(long position, String type, String key, int bytes) {}

  /** A filter by exact values and prefixes. An empty list accepts every event. */
  record Filter(List<String> types, List<String> keys) {

    /** Returns the filter for the body of a request. */
    Map<String, List<String>> fields() {
      Map<String, List<String>> fields = new HashMap<>(Map.of("types", types, "keys", keys));
      fields.values().removeIf(List::isEmpty);
      return fields;
    }

    boolean accepts(Event event) {
      return accepts(types, event.type()) && accepts(keys, event.key());
    }

    private static boolean accepts(List<String> patterns, String value) {
      return patterns.isEmpty()
          || (value != null && patterns.stream().anyMatch(pattern -> matches(pattern, value)));
    }

    private static boolean matches(String pattern, String value) {
      return pattern.endsWith("*")
          ? value.startsWith(pattern.substring(0, pattern.length() - 1))
          : value.equals(pattern);
    }
  }

  private final List<Event> events = new ArrayList<>();
  private long first = 1;

  long first() {
    return first;
  }

  long last() {
    return events.size();
  }

  void publish(String type, String key, int bytes) {
    events.add(new Event(last() + 1, type, key, bytes));
  }

  void purge(long through) {
    first = through + 1;
  }

  /** Returns the events after a position, also those that were removed. */
  Stream<Event> after(long position) {
    return events.stream().skip(position);
  }

  /** Returns {@link ModelGroup#OK}, or the error code of a seek to the place after a position. */
  String placeAfter(long position) {
    if (position > last()) {
      return "VALIDATION_FAILED";
    }
    return position + 1 < first ? "HISTORY_UNAVAILABLE" : ModelGroup.OK;
  }

  Event at(long position) {
    return events.get((int) position - 1);
  }
}

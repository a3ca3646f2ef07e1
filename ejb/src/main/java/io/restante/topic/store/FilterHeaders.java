package io.restante.topic.store;

import io.restante.engine.body.MessageBody;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.topic.EventFilter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The headers that a topic stores unencrypted, so that groups can filter by them.
 *
 * @param firstPositions for each name, the position from which on events are stored with it
 */
public record FilterHeaders(Map<String, Long> firstPositions) {

  /** Reads the column {@code topic.filter_headers}. */
  static FilterHeaders parse(String json) {
    Map<String, Long> positions = new HashMap<>();
    fromColumn(json).forEach((name, position) -> positions.put(name, Long.valueOf(position)));
    return new FilterHeaders(positions);
  }

  /** Returns the column for other names. New names count from the topic's next position on. */
  String changedTo(List<String> names, long nextPosition) {
    Map<String, String> positions = new HashMap<>();
    names.forEach(
        name -> positions.put(name, firstPositions.getOrDefault(name, nextPosition).toString()));
    return toColumn(positions);
  }

  List<String> names() {
    return List.copyOf(firstPositions.keySet());
  }

  /** Returns those headers of an event that are stored unencrypted. */
  public Map<String, String> select(Map<String, String> headers) {
    return firstPositions.keySet().stream()
        .filter(headers::containsKey)
        .collect(Collectors.toMap(name -> name, name -> shortened(headers.get(name))));
  }

  /**
   * Requires that a filter can decide all events from a position on.
   *
   * @throws RestanteException UNSUPPORTED_CAPABILITY if it names another header, or CONFLICT if a
   *     header was added after the position
   */
  void requireStored(EventFilter filter, long position) {
    for (String name : filter.headers().keySet()) {
      Long first = firstPositions.get(name);
      if (first == null) {
        throw new RestanteException(
            ErrorCode.UNSUPPORTED_CAPABILITY,
            "Groups cannot filter by the header %s. Add it to filterHeaders of the topic."
                .formatted(name));
      }
      if (position < first) {
        throw new RestanteException(
            ErrorCode.CONFLICT,
            "Groups can filter by the header %s only after position %d. Begin there or later."
                .formatted(name, first - 1));
      }
    }
  }

  /**
   * Shortens a value, because a receive reads those of 1,000 events at once. It stays longer than
   * every pattern, so it matches the same ones.
   */
  private static String shortened(String value) {
    int[] kept = value.codePoints().limit(EventFilter.LONGEST_HEADER_PATTERN + 1L).toArray();
    return new String(kept, 0, kept.length);
  }

  static Map<String, String> fromColumn(String json) {
    return json == null ? Map.of() : MessageBody.headersOf(json);
  }

  static String toColumn(Map<String, String> headers) {
    return headers.isEmpty() ? null : MessageBody.headersAsJson(headers);
  }
}

package io.restante.topic;

import io.restante.error.Ranges;
import io.restante.error.ValidationFailedException;
import io.restante.identifier.Ids;
import io.restante.identifier.UnicodeText;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Selects the events that a group gets. Each list has patterns: an identifier, or the beginning of
 * one and {@code *}. An event must match one pattern of each list that is not empty.
 *
 * @param types patterns of types, at most 128; or null for none
 * @param keys patterns of keys, at most 128; or null for none
 * @param headers for up to 8 of the topic's {@code filterHeaders}, 1 to 16 patterns of values; or
 *     null for none. These patterns may have any characters
 * @param selector a message selector of JMS that an event must also match, or null for none
 */
public record EventFilter(
    List<String> types, List<String> keys, Map<String, List<String>> headers, String selector) {
  /** Selects all events. */
  public static final EventFilter ALL = new EventFilter(List.of(), List.of(), Map.of(), null);

  /** The greatest length of a pattern for the value of a header, in characters. */
  public static final int LONGEST_HEADER_PATTERN = 128;

  private static final int MAX_PATTERNS = 128;
  private static final int MAX_OF_HEADER = 16;
  private static final String ANY = "*";

  /**
   * @throws ValidationFailedException if a pattern is not valid, or there are too many
   */
  public EventFilter {
    types = require("filter.types", types);
    keys = require("filter.keys", keys);
    headers = headers == null ? Map.of() : requireHeaders(headers);
    selector = selector == null || selector.isBlank() ? null : selector.strip();
  }

  /** Returns this filter with a selector, such as {@code price > 100}. Null removes it. */
  public EventFilter withSelector(String condition) {
    return new EventFilter(types, keys, headers, condition);
  }

  /** Returns true if the group gets all events. */
  public boolean selectsAll() {
    return types.isEmpty() && keys.isEmpty() && headers.isEmpty() && selector == null;
  }

  /** Returns the patterns of types and keys without their wildcards. Leaves out empty ones. */
  public List<String> stems() {
    return Stream.concat(types.stream(), keys.stream())
        .filter(pattern -> !pattern.equals(ANY))
        .map(
            pattern -> pattern.endsWith(ANY) ? pattern.substring(0, pattern.length() - 1) : pattern)
        .toList();
  }

  /** Returns true if the filter names keys, and none of them is a prefix. */
  public boolean hasExactKeys() {
    return !keys.isEmpty() && keys.stream().noneMatch(key -> key.endsWith(ANY));
  }

  /** Returns true if an event has a matching type, key and headers. Ignores the selector. */
  public boolean matches(String type, String key, Map<String, String> values) {
    return matches(types, type)
        && matches(keys, key)
        && headers.entrySet().stream()
            .allMatch(header -> matches(header.getValue(), values.get(header.getKey())));
  }

  private static boolean matches(List<String> patterns, String text) {
    return patterns.isEmpty()
        || (text != null
            && patterns.stream()
                .anyMatch(
                    pattern ->
                        pattern.endsWith(ANY)
                            ? text.startsWith(pattern.substring(0, pattern.length() - 1))
                            : text.equals(pattern)));
  }

  private static List<String> require(String field, List<String> patterns) {
    if (patterns == null) {
      return List.of();
    }
    if (patterns.size() > MAX_PATTERNS) {
      Ranges.exceeded(field, "must have at most " + MAX_PATTERNS + " patterns");
    }
    for (String pattern : patterns) {
      String stem =
          pattern != null && pattern.endsWith(ANY)
              ? pattern.substring(0, pattern.length() - 1)
              : pattern;
      if (!Ids.isValid(stem) && !ANY.equals(pattern)) {
        throw new ValidationFailedException(
            field,
            "must have patterns of 1 to 128 visible ASCII characters. A final * is a wildcard");
      }
    }
    return patterns.stream().distinct().sorted().toList();
  }

  private static Map<String, List<String>> requireHeaders(Map<String, List<String>> headers) {
    String field = "filter.headers";
    Map<String, List<String>> valid = new TreeMap<>();
    for (String name : TopicSettings.requireHeaderNames(field, headers.keySet())) {
      List<String> patterns = headers.get(name);
      if (patterns == null || patterns.isEmpty() || patterns.size() > MAX_OF_HEADER) {
        throw new ValidationFailedException(
            field, "must have 1 to " + MAX_OF_HEADER + " patterns for each name");
      }
      for (String pattern : patterns) {
        if (pattern == null || pattern.length() > LONGEST_HEADER_PATTERN) {
          throw new ValidationFailedException(
              field, "must have patterns of at most " + LONGEST_HEADER_PATTERN + " characters");
        }
        UnicodeText.require(field, pattern);
      }
      valid.put(name, patterns.stream().distinct().sorted().toList());
    }
    return Collections.unmodifiableMap(valid);
  }
}

package io.restante.topic;

import io.restante.error.ValidationFailedException;
import io.restante.identifier.Identifiers;
import java.util.List;

/**
 * Selects the events that a group gets. Each list has patterns: an identifier, or the beginning of
 * one and {@code *}. An event must match one pattern of each list that is not empty.
 *
 * @param types patterns of types, at most 128; or null for none
 * @param keys patterns of keys, at most 128; or null for none
 */
public record EventFilter(List<String> types, List<String> keys) {
  /** Selects all events. */
  public static final EventFilter ALL = new EventFilter(List.of(), List.of());

  private static final int MOST = 128;
  private static final String ANY = "*";

  /**
   * @throws ValidationFailedException if a pattern is not valid, or there are too many
   */
  public EventFilter {
    types = require("filter.types", types);
    keys = require("filter.keys", keys);
  }

  /** Returns true if the group gets all events. */
  public boolean selectsAll() {
    return types.isEmpty() && keys.isEmpty();
  }

  /** Returns true if the filter names keys, and none of them is a prefix. */
  public boolean hasExactKeys() {
    return !keys.isEmpty() && keys.stream().noneMatch(key -> key.endsWith(ANY));
  }

  /** Returns true if the group gets an event with this type and key. */
  public boolean matches(String type, String key) {
    return matches(types, type) && matches(keys, key);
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
    if (patterns.size() > MOST) {
      throw new ValidationFailedException(field, "must have at most " + MOST + " patterns");
    }
    for (String pattern : patterns) {
      String stem =
          pattern != null && pattern.endsWith(ANY)
              ? pattern.substring(0, pattern.length() - 1)
              : pattern;
      if (!Identifiers.isValid(stem) && !ANY.equals(pattern)) {
        throw new ValidationFailedException(
            field, "must have identifiers, or beginnings of identifiers and *");
      }
    }
    return patterns.stream().distinct().sorted().toList();
  }
}

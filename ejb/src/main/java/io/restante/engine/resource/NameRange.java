package io.restante.engine.resource;

/**
 * A range of names, in the byte order of the database: from the lowest name up to the end, which is
 * not part of the range.
 *
 * <p>Every pattern of names is such a range. So the database finds the names by an index, and no
 * character of a pattern has a special meaning in SQL.
 */
public record NameRange(String lowest, String end) {
  private static final String ANY = "*";

  /** Names and keys have only visible ASCII characters. */
  private static final char AFTER_ALL = '\u007f';

  private static final char BEFORE_ALL = '\u0001';

  /** All names. */
  public static final NameRange ALL = startingWith("");

  /** Returns the range of a pattern: one name, or a prefix and {@code *}. */
  public static NameRange of(String pattern) {
    return pattern.endsWith(ANY)
        ? startingWith(pattern.substring(0, pattern.length() - 1))
        : new NameRange(pattern, pattern + BEFORE_ALL);
  }

  public static NameRange startingWith(String prefix) {
    return new NameRange(prefix, prefix + AFTER_ALL);
  }

  /** Returns the names that are in both ranges. */
  NameRange and(NameRange other) {
    return new NameRange(
        lowest.compareTo(other.lowest) > 0 ? lowest : other.lowest,
        end.compareTo(other.end) < 0 ? end : other.end);
  }

  boolean isEmpty() {
    return lowest.compareTo(end) >= 0;
  }

  /** Returns the same range without the characters that all its names begin with. */
  NameRange without(String prefix) {
    return new NameRange(lowest.substring(prefix.length()), end.substring(prefix.length()));
  }
}

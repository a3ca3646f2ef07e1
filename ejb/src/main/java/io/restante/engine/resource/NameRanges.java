package io.restante.engine.resource;

import java.util.List;
import java.util.stream.Stream;

/** The names that the grants of a caller allow, as a condition in SQL. */
public record NameRanges(List<NameRange> ranges) {
  /**
   * Returns the names that both the grants and the caller's filter allow.
   *
   * @param granted patterns of resources, such as {@code queues/orders.*}
   * @param collection the first part of the resources, such as {@code queues}
   * @param wanted a range of resources in the collection
   */
  public static NameRanges of(List<String> granted, String collection, NameRange wanted) {
    return new NameRanges(
        granted.stream()
            .map(pattern -> NameRange.of(pattern).and(wanted))
            .filter(range -> !range.isEmpty())
            .map(range -> range.without(collection + "/"))
            .distinct()
            .toList());
  }

  /** Returns all names of a collection that the grants allow. */
  public static NameRanges of(List<String> granted, String collection) {
    return of(granted, collection, NameRange.startingWith(collection + "/"));
  }

  public boolean isEmpty() {
    return ranges.isEmpty();
  }

  public boolean contains(String name) {
    return ranges.stream()
        .anyMatch(range -> range.lowest().compareTo(name) <= 0 && name.compareTo(range.end()) < 0);
  }

  /** Returns the condition for a name, with a question mark for each of the {@link #parameters}. */
  public String condition(String name) {
    return "(FALSE" + " OR %1$s >= ? AND %1$s < ?".formatted(name).repeat(ranges.size()) + ")";
  }

  public List<String> parameters() {
    return ranges.stream().flatMap(range -> Stream.of(range.lowest(), range.end())).toList();
  }
}

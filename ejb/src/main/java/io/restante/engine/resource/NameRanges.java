package io.restante.engine.resource;

import io.restante.access.service.GrantedPatterns;
import io.restante.access.service.TemporaryNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The names that the grants of a caller allow, as a condition in SQL.
 *
 * @param ofTemporary the ranges in which temporary queues and topics are allowed. Null if the
 *     collection has none
 */
public record NameRanges(List<NameRange> ranges, List<NameRange> ofTemporary) {
  private static final Set<String> WITH_TEMPORARY = Set.of("queues", "topics");

  /**
   * Returns the names that both the grants and the caller's filter allow.
   *
   * @param collection the first part of the resources, such as {@code queues}
   * @param wanted a range of resources in the collection
   */
  public static NameRanges of(GrantedPatterns granted, String collection, NameRange wanted) {
    List<NameRange> ranges = within(granted.all().stream(), collection, wanted);
    if (!WITH_TEMPORARY.contains(collection)) {
      return new NameRanges(ranges, null);
    }
    String own = collection + "/" + TemporaryNames.prefixOf(granted.caller()) + "*";
    return new NameRanges(
        ranges,
        within(Stream.concat(Stream.of(own), granted.administered().stream()), collection, wanted));
  }

  /** Returns all names of a collection that the grants allow. */
  public static NameRanges of(GrantedPatterns granted, String collection) {
    return of(granted, collection, NameRange.startingWith(collection + "/"));
  }

  private static List<NameRange> within(
      Stream<String> patterns, String collection, NameRange wanted) {
    return patterns
        .map(pattern -> NameRange.of(pattern).and(wanted))
        .filter(range -> !range.isEmpty())
        .map(range -> range.without(collection + "/"))
        .distinct()
        .toList();
  }

  public boolean isEmpty() {
    return ranges.isEmpty();
  }

  /** Returns true if a name is allowed, in a collection without temporary resources. */
  public boolean contains(String name) {
    return ranges.stream()
        .anyMatch(range -> range.lowest().compareTo(name) <= 0 && name.compareTo(range.end()) < 0);
  }

  /** Returns the condition for a name, with a question mark for each of the {@link #parameters}. */
  public String condition(String name) {
    return ofTemporary == null
        ? anyOf(ranges, name)
        : "(%s AND (%s NOT LIKE ? OR %s))"
            .formatted(anyOf(ranges, name), name, anyOf(ofTemporary, name));
  }

  public List<String> parameters() {
    List<String> all = new ArrayList<>(bounds(ranges));
    if (ofTemporary != null) {
      all.add(TemporaryNames.SQL_PATTERN);
      all.addAll(bounds(ofTemporary));
    }
    return all;
  }

  private static String anyOf(List<NameRange> ranges, String name) {
    return "(FALSE" + " OR %1$s >= ? AND %1$s < ?".formatted(name).repeat(ranges.size()) + ")";
  }

  private static List<String> bounds(List<NameRange> ranges) {
    return ranges.stream().flatMap(range -> Stream.of(range.lowest(), range.end())).toList();
  }
}

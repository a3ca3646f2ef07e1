package io.restante.resource;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The rows of a list, as the second half of a statement.
 *
 * @param sql from {@code FROM} on, with a question mark for each parameter
 */
record ListedRows(String sql, List<Object> parameters) {
  /**
   * Returns the rows of a domain.
   *
   * @param granted the patterns of the resources that the caller may read
   */
  static ListedRows of(
      ListedKind<?> kind, long domainId, List<String> granted, ResourceQuery query) {
    List<NameRange> names = names(granted, kind.collection() + "/", query.prefix());
    List<Object> parameters = new ArrayList<>();
    parameters.add(domainId);
    names.forEach(range -> parameters.addAll(List.of(range.lowest(), range.end())));
    return new ListedRows(
        " FROM "
            + kind.tables()
            + " WHERE r.domain_id = ? AND (FALSE"
            + " OR r.name >= ? AND r.name < ?".repeat(names.size())
            + ") AND "
            + condition(kind, query.state()),
        parameters);
  }

  /** Returns the parameters, followed by those of the rest of the statement. */
  Object[] parametersAnd(Object... more) {
    return Stream.concat(parameters.stream(), Stream.of(more)).toArray();
  }

  /** Returns the names that both the grants and the prefix allow. */
  private static List<NameRange> names(List<String> granted, String collection, String prefix) {
    NameRange wanted = NameRange.startingWith(collection + prefix);
    return granted.stream()
        .map(pattern -> NameRange.of(pattern).and(wanted))
        .filter(range -> !range.isEmpty())
        .map(range -> range.without(collection))
        .distinct()
        .toList();
  }

  private static String condition(ListedKind<?> kind, ListedState state) {
    if (state == null) {
      return kind.filter();
    }
    return switch (state) {
      case RUNNING -> "NOT (" + kind.paused() + " OR " + kind.inconsistent() + ")";
      case PAUSED -> kind.paused();
      case INCONSISTENT -> kind.inconsistent();
    };
  }
}

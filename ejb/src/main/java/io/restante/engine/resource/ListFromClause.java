package io.restante.engine.resource;

import io.restante.access.service.GrantedPatterns;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The {@code FROM} and {@code WHERE} clauses that select the resources of a list. The statements
 * for the page and for the total share them.
 *
 * @param sql from {@code FROM} on, with a question mark for each parameter
 */
public record ListFromClause(String sql, List<Object> parameters) {
  /**
   * Returns the rows of a domain.
   *
   * @param granted the patterns of the resources that the caller may read
   */
  public static ListFromClause of(
      ListedKind<?> kind, long domainId, GrantedPatterns granted, ResourceQuery query) {
    String collection = kind.collection();
    NameRanges names =
        NameRanges.of(
            granted, collection, NameRange.startingWith(collection + "/" + query.prefix()));
    List<Object> parameters = new ArrayList<>();
    parameters.add(domainId);
    parameters.addAll(names.parameters());
    return new ListFromClause(
        " FROM "
            + kind.tables()
            + " WHERE r.domain_id = ? AND "
            + names.condition("r.name")
            + " AND "
            + condition(kind, query.state()),
        parameters);
  }

  /** Returns the parameters, followed by those of the rest of the statement. */
  public Object[] parametersAnd(Object... more) {
    return Stream.concat(parameters.stream(), Stream.of(more)).toArray();
  }

  private static String condition(ListedKind<?> kind, ListedState state) {
    if (state == null) {
      return kind.filter();
    }
    String inconsistent = kind.inconsistentSince() + " IS NOT NULL";
    return switch (state) {
      case RUNNING -> "NOT (" + kind.paused() + " OR " + inconsistent + ")";
      case PAUSED -> kind.paused();
      case INCONSISTENT -> inconsistent;
    };
  }
}

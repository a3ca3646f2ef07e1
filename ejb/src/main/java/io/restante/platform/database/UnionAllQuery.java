package io.restante.platform.database;

import jakarta.persistence.EntityManager;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * One statement that reads several ranges of an index, each with its own start and limit. It has 1,
 * 2, 4 or more parts, because few texts stay prepared.
 */
public final class UnionAllQuery {
  /** The most parts of one statement. */
  public static final int MAX_PARTS = 64;

  private final Map<Integer, SqlStatement> byParts;
  private final List<?> nothing;

  /**
   * @param part the query of one range
   * @param nothing arguments with which this query finds no row
   * @param around returns the statement that contains the union
   */
  public UnionAllQuery(String part, List<?> nothing, UnaryOperator<String> around) {
    this.nothing = nothing;
    this.byParts =
        IntStream.iterate(1, parts -> parts <= MAX_PARTS, parts -> 2 * parts)
            .boxed()
            .collect(
                Collectors.toUnmodifiableMap(
                    parts -> parts, parts -> new SqlStatement(around.apply(union(part, parts)))));
  }

  /**
   * Returns the rows of all parts.
   *
   * @param parts the arguments of each part
   * @param last the arguments after the union
   */
  public <T> List<T> list(
      EntityManager entities,
      SqlStatement.RowMapper<T> reader,
      List<? extends List<?>> parts,
      Object... last) {
    int all = Integer.highestOneBit(2 * parts.size() - 1);
    List<Object> arguments = new ArrayList<>();
    for (int i = 0; i < all; i++) {
      arguments.addAll(i < parts.size() ? parts.get(i) : nothing);
    }
    Collections.addAll(arguments, last);
    return byParts.get(all).list(entities, reader, arguments.toArray());
  }

  private static String union(String part, int parts) {
    return String.join(" UNION ALL ", Collections.nCopies(parts, "(" + part + ")"));
  }
}

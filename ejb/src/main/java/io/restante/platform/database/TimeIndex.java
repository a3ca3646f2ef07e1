package io.restante.platform.database;

import java.time.Duration;

/**
 * An index of times whose oldest entries are deleted by a timer. It has the SQL that finds the
 * first entry between two times, and the SQL that deletes the rows between them. The names are
 * constants of the code.
 *
 * @param delete null if no statement deletes by this index
 * @param margin see {@link TimeIndexCursor}
 */
public record TimeIndex(SqlStatement first, SqlStatement delete, Duration margin) {
  private static final Duration USUAL_MARGIN = Duration.ofMinutes(1);

  /** Returns an index whose first column has the times. */
  public static TimeIndex of(String table, String index, String column) {
    return of(table, index, column, "");
  }

  /**
   * Returns a part of an index that has other columns before the times.
   *
   * @param condition the beginning of the WHERE clause, such as {@code "state = 'DONE' AND "}. It
   *     has a value for each of the other columns
   */
  public static TimeIndex of(String table, String index, String column, String condition) {
    String range = " WHERE %2$s%1$s >= ? AND %1$s <= ?".formatted(column, condition);
    return new TimeIndex(
        new SqlStatement(
            "SELECT %s FROM %s FORCE INDEX (%s)%s ORDER BY %1$s LIMIT 1"
                .formatted(column, table, index, range)),
        new SqlStatement("DELETE FROM " + table + range + " LIMIT ?"),
        USUAL_MARGIN);
  }

  /** Returns the times of a query, which selects the first one between its two parameters. */
  public static TimeIndex searchedBy(String query) {
    return new TimeIndex(new SqlStatement(query), null, USUAL_MARGIN);
  }

  public TimeIndex withMargin(Duration other) {
    return new TimeIndex(first, delete, other);
  }
}

package io.restante.platform.format1;

import static java.util.stream.Collectors.joining;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jboss.logging.Logger;

/**
 * Converts the rows of a table in the order of its primary key. Each batch commits together with
 * its position, so a crash leaves each row converted once or not at all.
 *
 * @param size the most rows of a batch
 */
record BatchConverter(UpgradeConnection database, UpgradeProgress progress, int size) {
  private static final Logger LOG = Logger.getLogger("io.restante.format1.Batches");
  private static final int BATCHES_PER_LOG_LINE = 200;

  /** The condition that selects a batch from the table with the alias {@code t}. */
  record Range(String condition, Object[] parameters) {

    /** Returns the statement with the condition in place of {@code %s}. */
    String in(String sql) {
      return sql.replace("%s", condition);
    }
  }

  interface Conversion {
    void convert(Range rows) throws SQLException;
  }

  /** Returns a conversion that executes statements. Each has {@code %s} for the condition. */
  Conversion statements(String... all) {
    return rows -> {
      for (String sql : all) {
        database.execute(rows.in(sql), rows.parameters());
      }
    };
  }

  /**
   * Converts the rows that are not converted yet.
   *
   * @param key the columns of the primary key
   */
  void convert(String table, List<String> key, Conversion conversion) throws SQLException {
    if (progress.isDone(table)) {
      return;
    }
    LOG.infof("Upgrade from format 1: converting the table %s.", table);
    List<byte[]> after = progress.position(table, key.size());
    long batches = 0;
    do {
      List<byte[]> last = lastOfBatch(table, key, after);
      Range rows = range(key, after, last);
      database.inTransaction(
          () -> {
            conversion.convert(rows);
            if (last.isEmpty()) {
              progress.done(table);
            } else {
              progress.moveTo(table, last);
            }
          });
      after = last;
      if (++batches % BATCHES_PER_LOG_LINE == 0) {
        LOG.infof("Upgrade from format 1: converted %d rows of %s.", batches * size, table);
      }
    } while (!after.isEmpty());
  }

  /** Returns the key of the last row of the next batch. It is empty if fewer rows remain. */
  private List<byte[]> lastOfBatch(String table, List<String> key, List<byte[]> after)
      throws SQLException {
    Range rest = range(key, after, List.of());
    String sql =
        "SELECT %s FROM %s t FORCE INDEX (PRIMARY) WHERE %s ORDER BY %s LIMIT 1 OFFSET %d"
            .formatted(
                key.stream()
                    .map(column -> "CAST(t." + column + " AS BINARY)")
                    .collect(joining(", ")),
                table,
                rest.condition(),
                String.join(", ", key),
                size - 1);
    return key(database, sql, key.size(), rest.parameters());
  }

  /** Returns the first columns of the only row of a query, or an empty list if it has no row. */
  static List<byte[]> key(UpgradeConnection database, String sql, int columns, Object... parameters)
      throws SQLException {
    List<List<byte[]>> rows =
        database.list(
            sql,
            row -> {
              List<byte[]> key = new ArrayList<>();
              for (int i = 1; i <= columns; i++) {
                key.add(row.getBytes(i));
              }
              return key;
            },
            parameters);
    return rows.isEmpty() ? List.of() : rows.get(0);
  }

  /** An empty key is no limit. */
  private static Range range(List<String> key, List<byte[]> after, List<byte[]> last) {
    List<Object> parameters = new ArrayList<>();
    String lower = after.isEmpty() ? "TRUE" : compare(key, after, ">", ">", parameters);
    String upper = last.isEmpty() ? "TRUE" : compare(key, last, "<", "<=", parameters);
    return new Range(lower + " AND " + upper, parameters.toArray());
  }

  /** Compares column by column, because MariaDB uses no index for {@code (a, b) > (?, ?)}. */
  private static String compare(
      List<String> key, List<byte[]> values, String strict, String last, List<Object> parameters) {
    String column = "t." + key.get(0);
    parameters.add(values.get(0));
    if (key.size() == 1) {
      return column + " " + last + " ?";
    }
    parameters.add(values.get(0));
    String others =
        compare(
            key.subList(1, key.size()), values.subList(1, values.size()), strict, last, parameters);
    return "(%1$s %2$s ? OR %1$s = ? AND %3$s)".formatted(column, strict, others);
  }
}

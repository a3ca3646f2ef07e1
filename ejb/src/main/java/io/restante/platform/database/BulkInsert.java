package io.restante.platform.database;

import jakarta.persistence.EntityManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.Session;

/**
 * Inserts many rows into one table with a single message to the database. Uses the connection and
 * the transaction of the entity manager. The rows are no entities: see ADR 22.
 *
 * @param sql one INSERT, or one UPDATE by the primary key, with a parameter for each column
 * @param binder sets the parameters of one row
 */
public record BulkInsert<T>(String sql, Binder<T> binder) {
  /** Without this comment, the driver {@code restante} sends only plain inserts in bulk. */
  public static final String BULK = " /* bulk */";

  /** Returns an insert of these columns, with a parameter for each. */
  public static <T> BulkInsert<T> into(String table, List<String> columns, Binder<T> binder) {
    return new BulkInsert<>(
        "INSERT INTO %s (%s) VALUES (%s)"
            .formatted(
                table,
                String.join(", ", columns),
                String.join(", ", Collections.nCopies(columns.size(), "?"))),
        binder);
  }

  /** Returns an insert whose rows are lists of values. White space separates the columns. */
  public static BulkInsert<List<?>> ofValues(String table, String columns) {
    return into(
        table,
        List.of(columns.strip().split("\\s+", -1)),
        (row, parameters) -> SqlStatement.bound(parameters, row.toArray()));
  }

  /** Returns the same insert, which updates these columns if the row exists. */
  public BulkInsert<T> orUpdate(String... columns) {
    return new BulkInsert<>(
        Stream.of(columns)
            .map(column -> column + " = VALUES(" + column + ")")
            .collect(Collectors.joining(", ", sql + " ON DUPLICATE KEY UPDATE ", "")),
        binder);
  }

  /** Sets the parameters of one row. */
  public interface Binder<T> {
    void bind(T row, PreparedStatement parameters) throws SQLException;
  }

  /**
   * Inserts the rows, and locks them in the order of the collection. Blocks until they are stored,
   * or throws a {@code PersistenceException}.
   */
  public void run(EntityManager entities, Collection<T> rows) {
    if (!rows.isEmpty()) {
      entities
          .unwrap(Session.class)
          .doWork(
              connection -> {
                // Without this flag, the server's pool asks for generated keys. Then the driver of
                // a release sends the rows one by one.
                try (PreparedStatement insert =
                    connection.prepareStatement(sql + BULK, Statement.NO_GENERATED_KEYS)) {
                  insertAll(insert, rows);
                  ThreadWrites.add();
                }
              });
    }
  }

  private void insertAll(PreparedStatement insert, Collection<T> rows) throws SQLException {
    for (T row : rows) {
      binder.bind(row, insert);
      insert.addBatch();
    }
    try {
      insert.executeBatch();
    } catch (SQLException failure) {
      if (!DatabaseErrors.isOfChangedTable(failure)) {
        throw failure;
      }
      // The driver of a release does not repeat the batch itself.
      // Nothing was stored. Single inserts work, and after them the statement works in bulk again.
      for (T row : rows) {
        binder.bind(row, insert);
        insert.executeUpdate();
      }
    }
  }

  /** Returns an instant in UTC, as the tables have it. Returns null for null. */
  public static LocalDateTime utc(Instant instant) {
    return instant == null ? null : LocalDateTime.ofInstant(instant, ZoneOffset.UTC);
  }
}

package io.restante.platform.database;

import jakarta.persistence.EntityManager;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.hibernate.Session;

/**
 * Runs one SQL statement by JDBC. It uses the connection and the transaction of the entity manager,
 * but no entities, which would be slower. See ADR 22. It does not flush changed entities.
 *
 * @param text the SQL, with a question mark for each parameter
 * @param order the index of the argument for each question mark. If it is empty, each has its own
 */
public record SqlStatement(String text, List<Integer> order) {
  private static final Pattern NUMBERED = Pattern.compile("\\?(\\d+)");

  public SqlStatement(String text) {
    this(text, List.of());
  }

  /** Returns a statement with the parameters {@code ?1}, {@code ?2}, each as often as needed. */
  public static SqlStatement numbered(String text) {
    Matcher numbers = NUMBERED.matcher(text);
    List<Integer> order = numbers.results().map(n -> Integer.parseInt(n.group(1)) - 1).toList();
    return new SqlStatement(numbers.replaceAll("?"), order);
  }

  /** Converts a row. */
  public interface RowMapper<T> {
    T read(ResultRow row) throws SQLException;
  }

  /** Returns the columns of a table for {@code SELECT}, each with the alias of the table. */
  public static String columns(String table, List<String> names) {
    return names.stream().map(name -> table + "." + name).collect(Collectors.joining(", "));
  }

  /** Returns all rows. Blocks until they are read, or throws a {@code PersistenceException}. */
  public <T> List<T> list(EntityManager entities, RowMapper<T> reader, Object... parameters) {
    return entities
        .unwrap(Session.class)
        .doReturningWork(connection -> list(connection, reader, parameters));
  }

  /** Does the same on a connection. A failure does not mark its transaction for rollback. */
  public <T> List<T> list(Connection connection, RowMapper<T> reader, Object... parameters)
      throws SQLException {
    try (PreparedStatement select = connection.prepareStatement(text, Statement.NO_GENERATED_KEYS);
        ResultSet rows = bound(select, ordered(parameters)).executeQuery()) {
      List<T> read = new ArrayList<>();
      while (rows.next()) {
        read.add(reader.read(new ResultRow(rows)));
      }
      return read;
    }
  }

  /**
   * Executes the statement. Blocks until it is done, or throws a {@code PersistenceException}.
   * Returns how many rows it has changed.
   */
  public int execute(EntityManager entities, Object... parameters) {
    return entities
        .unwrap(Session.class)
        .doReturningWork(
            connection -> {
              try (PreparedStatement statement =
                  connection.prepareStatement(text, Statement.NO_GENERATED_KEYS)) {
                int changed = bound(statement, ordered(parameters)).executeUpdate();
                if (changed > 0) {
                  ThreadWrites.add();
                }
                return changed;
              }
            });
  }

  private Object[] ordered(Object[] arguments) {
    return order.isEmpty() ? arguments : order.stream().map(i -> arguments[i]).toArray();
  }

  /** Sets the first parameters of a statement. */
  public static PreparedStatement bound(PreparedStatement statement, Object... parameters)
      throws SQLException {
    for (int i = 0; i < parameters.length; i++) {
      Object parameter = parameters[i];
      statement.setObject(
          i + 1, parameter instanceof Instant instant ? BulkInsert.utc(instant) : parameter);
    }
    return statement;
  }
}

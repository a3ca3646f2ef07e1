package io.restante.database;

import jakarta.persistence.EntityManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.hibernate.Session;

/**
 * A statement that runs often. It uses the connection and the transaction of the entity manager,
 * but no entities, which would be slower. See ADR 22.
 *
 * @param text the SQL, with a question mark for each parameter
 */
public record Sql(String text) {
  /** Converts a row. */
  public interface Reader<T> {
    T read(Row row) throws SQLException;
  }

  /** Returns the columns of a table for {@code SELECT}, each with the alias of the table. */
  public static String columns(String table, List<String> names) {
    return names.stream().map(name -> table + "." + name).collect(Collectors.joining(", "));
  }

  /** Returns all rows. Blocks until they are read, or throws a {@code PersistenceException}. */
  public <T> List<T> list(EntityManager entities, Reader<T> reader, Object... parameters) {
    return entities
        .unwrap(Session.class)
        .doReturningWork(
            connection -> {
              try (PreparedStatement select =
                      connection.prepareStatement(text, Statement.NO_GENERATED_KEYS);
                  ResultSet rows = bound(select, parameters).executeQuery()) {
                List<T> read = new ArrayList<>();
                while (rows.next()) {
                  read.add(reader.read(new Row(rows)));
                }
                return read;
              }
            });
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
                return bound(statement, parameters).executeUpdate();
              }
            });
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

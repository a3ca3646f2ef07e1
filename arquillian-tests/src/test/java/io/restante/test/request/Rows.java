package io.restante.test.request;

import io.restante.test.harness.TestServer;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The rows in the database of the shared server, by which tests check the effect of a request. */
public final class Rows {

  private Rows() {}

  /** Returns the result of a {@code SELECT count(*)}. */
  public static long count(String sql, Object... parameters) {
    return ((Number) select(sql, parameters).get(0).values().iterator().next()).longValue();
  }

  /** Returns all rows, with their values by column. */
  public static List<Map<String, Object>> select(String sql, Object... parameters) {
    try (Connection database = TestServer.openDatabase();
        PreparedStatement statement = database.prepareStatement(sql)) {
      for (int i = 0; i < parameters.length; i++) {
        statement.setObject(i + 1, parameters[i]);
      }
      try (ResultSet result = statement.executeQuery()) {
        return rows(result);
      }
    } catch (SQLException e) {
      throw new IllegalStateException(sql, e);
    }
  }

  /** Executes a query. Returns how many index entries it reads. */
  public static long entriesRead(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      long before = entriesRead(statement);
      statement.executeQuery(sql).close();
      return entriesRead(statement) - before;
    }
  }

  private static long entriesRead(Statement statement) throws SQLException {
    long reads = 0;
    try (ResultSet row =
        statement.executeQuery(
            "SHOW SESSION STATUS WHERE Variable_name IN ('Handler_read_key',"
                + " 'Handler_read_next', 'Handler_read_prev', 'Handler_read_first',"
                + " 'Handler_read_last')")) {
      while (row.next()) {
        reads += row.getLong(2);
      }
    }
    return reads;
  }

  /** Returns all rows as text, with a space between the values. Each byte becomes a character. */
  public static List<String> texts(String sql, Object... parameters) {
    return select(sql, parameters).stream()
        .map(row -> row.values().stream().map(Rows::text).collect(Collectors.joining(" ")))
        .toList();
  }

  private static String text(Object value) {
    return value instanceof byte[] bytes
        ? new String(bytes, StandardCharsets.ISO_8859_1)
        : String.valueOf(value);
  }

  /**
   * Changes at least one row, without the server. Nodes then forget what they remember of queues.
   */
  public static void change(String sql, Object... parameters) {
    update(sql, parameters);
    forgetQueues();
  }

  /**
   * Makes nodes forget what they remember of queues, as if another node had changed all of them.
   */
  public static void forgetQueues() {
    try (Connection database = TestServer.openDatabase();
        Statement statement = database.createStatement()) {
      statement.executeUpdate("UPDATE queue_counter SET stamp = stamp + 1");
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  private static void update(String sql, Object... parameters) {
    try (Connection database = TestServer.openDatabase();
        PreparedStatement statement = database.prepareStatement(sql)) {
      for (int i = 0; i < parameters.length; i++) {
        statement.setObject(i + 1, parameters[i]);
      }
      if (statement.executeUpdate() == 0) {
        throw new IllegalStateException("It changes nothing: " + sql);
      }
    } catch (SQLException e) {
      throw new IllegalStateException(sql, e);
    }
  }

  /**
   * Returns the columns of a table as a list for a {@code SELECT}. Leaves out generated columns and
   * the given ones.
   */
  public static String columns(String table, String... without) {
    return (String)
        select(
                "SELECT GROUP_CONCAT(column_name ORDER BY ordinal_position) AS names"
                    + " FROM information_schema.columns WHERE table_schema = DATABASE()"
                    + " AND table_name = ? AND is_generated = 'NEVER'"
                    + " AND NOT FIND_IN_SET(column_name, ?)",
                table,
                String.join(",", without))
            .get(0)
            .get("names");
  }

  /** Returns the number of envelopes in a mailbox, counted by rows. */
  public static long envelopes(String domain, String mailbox) {
    return count(
        "SELECT count(*) FROM envelope e JOIN mailbox m ON m.id = e.mailbox_id"
            + " JOIN domain d ON d.id = m.domain_id WHERE d.name = ? AND m.name = ?",
        domain,
        mailbox);
  }

  /** Returns the row of a mailbox, with its counters and its next sequence. */
  public static Map<String, Object> mailbox(String domain, String mailbox) {
    return select(
            "SELECT m.* FROM mailbox m JOIN domain d ON d.id = m.domain_id"
                + " WHERE d.name = ? AND m.name = ?",
            domain,
            mailbox)
        .get(0);
  }

  private static List<Map<String, Object>> rows(ResultSet result) throws SQLException {
    List<Map<String, Object>> rows = new ArrayList<>();
    while (result.next()) {
      Map<String, Object> row = new LinkedHashMap<>();
      for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
        row.put(result.getMetaData().getColumnLabel(i), result.getObject(i));
      }
      rows.add(row);
    }
    return rows;
  }

  /** Returns how many pages the whole database has read so far. */
  public static long pagesRead() {
    return count(
        "SELECT CAST(variable_value AS SIGNED) FROM information_schema.global_status"
            + " WHERE variable_name = 'INNODB_BUFFER_POOL_READ_REQUESTS'");
  }
}

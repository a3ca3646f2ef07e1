package io.restante.bench.atomic;

import io.restante.bench.Client;
import io.restante.bench.JdbcSystem;
import io.restante.bench.RestSystem;
import io.restante.bench.Texts;
import io.restante.bench.queue.JdbcQueues;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The baseline for records and atomic commands: a plain JDBC program without a server. It uses
 * Restante's tables, with one commit for each request. It does not encrypt values.
 */
final class JdbcRecords {

  /** The smallest number in a stored key. So all keys have ten digits. */
  static final int FIRST_KEY = 1_000_000_000;

  private static final byte[] VALUE = Texts.ascii(Texts.random(RestSystem.BODY_BYTES));
  private static final int FILL_STEP = 10_000;
  private static final String INSERT =
      "INSERT INTO record (collection_id, record_key, revision, value_bytes, updated_at,"
          + " encryption_key, value)";
  private static final String COUNT =
      "UPDATE collection SET record_count = record_count + ?, record_bytes = record_bytes + ?,"
          + " next_revision = next_revision + ? WHERE id = ?";

  private final JdbcSystem database;
  private final Map<String, Long> ids = new HashMap<>();

  /** Uses the collections that Restante has created until now. */
  JdbcRecords(JdbcSystem database) {
    this.database = database;
    try (Connection connection = database.connect();
        Statement query = connection.createStatement();
        ResultSet rows = query.executeQuery("SELECT name, id FROM collection")) {
      while (rows.next()) {
        ids.put(rows.getString(1), rows.getLong(2));
      }
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Returns a client that writes one record in each transaction. */
  Client writer(Supplier<String> collections, Supplier<String> keys) {
    return database.client(
        connection -> {
          Statements statements = new Statements(connection);
          return () -> {
            statements.put(ids.get(collections.get()), keys.get());
            connection.commit();
            return 1;
          };
        });
  }

  /** Returns a worker that receives in one transaction, and completes the delivery in another. */
  Client worker(Assignment work) {
    return database.client(
        connection -> {
          Statements statements = new Statements(connection);
          JdbcQueues.Session input = JdbcQueues.open(connection, work.input());
          JdbcQueues.Session output = JdbcQueues.open(connection, work.output());
          return () -> {
            JdbcQueues.Session.Taken delivery = input.receive();
            if (delivery == null) {
              return Client.NOTHING_LEFT;
            }
            statements.put(ids.get(work.collection()), work.key());
            input.forward(delivery, output);
            connection.commit();
            return 1;
          };
        });
  }

  /** Fills a new collection. Its counters stay right, but Restante cannot decrypt the values. */
  void fill(String collection, int records) {
    long id = ids.get(collection);
    String select =
        " SELECT %d, %d + seq, seq, %d, UTC_TIMESTAMP(3), 0, REPEAT('x', %<d) FROM seq_%d_to_%d";
    try (Connection connection = database.connect();
        Statement insert = connection.createStatement()) {
      Statements statements = new Statements(connection);
      for (int done = 0; done < records; done += FILL_STEP) {
        int step = Math.min(FILL_STEP, records - done);
        statements.count(id, step, step * (10L + VALUE.length), step);
        insert.executeUpdate(
            INSERT + select.formatted(id, FIRST_KEY, VALUE.length, done + 1, done + step));
        connection.commit();
      }
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  private static final class Statements {
    private final PreparedStatement lock;
    private final PreparedStatement read;
    private final PreparedStatement upsert;
    private final PreparedStatement count;

    Statements(Connection connection) throws SQLException {
      lock =
          connection.prepareStatement(
              "SELECT next_revision, record_count, record_bytes, max_records, max_bytes"
                  + " FROM collection WHERE id = ? FOR UPDATE");
      read =
          connection.prepareStatement(
              "SELECT value_bytes, revision, expires_at FROM record"
                  + " WHERE collection_id = ? AND record_key = ?");
      upsert =
          connection.prepareStatement(
              INSERT
                  + " VALUES (?, ?, ?, ?, UTC_TIMESTAMP(3), 0, ?) ON DUPLICATE KEY UPDATE"
                  + " revision = VALUES(revision), value_bytes = VALUES(value_bytes),"
                  + " updated_at = VALUES(updated_at), encryption_key = 0, value = VALUES(value)");
      count = connection.prepareStatement(COUNT);
    }

    void put(long collection, String key) throws SQLException {
      lock.setLong(1, collection);
      try (ResultSet row = lock.executeQuery()) {
        row.next();
        upsert.setLong(3, row.getLong(1));
      }
      read.setLong(1, collection);
      read.setString(2, key);
      try (ResultSet old = read.executeQuery()) {
        if (old.next()) {
          count(collection, 0, VALUE.length - old.getLong(1), 1);
        } else {
          count(collection, 1, (long) key.length() + VALUE.length, 1);
        }
      }
      upsert.setLong(1, collection);
      upsert.setString(2, key);
      upsert.setInt(4, VALUE.length);
      upsert.setBytes(5, VALUE);
      upsert.executeUpdate();
    }

    void count(long collection, int records, long bytes, int revisions) throws SQLException {
      count.setInt(1, records);
      count.setLong(2, bytes);
      count.setInt(3, revisions);
      count.setLong(4, collection);
      count.executeUpdate();
    }
  }
}

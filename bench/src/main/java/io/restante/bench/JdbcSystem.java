package io.restante.bench;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.mariadb.jdbc.MariaDbPoolDataSource;

/**
 * The baseline for mailboxes: a plain JDBC program without a server. It uses the same tables and
 * statements as Restante, with one connection for each thread.
 */
public final class JdbcSystem {
  private final String url;
  private final String user;
  private final String password;
  private final Map<String, Long> ids = new ConcurrentHashMap<>();

  JdbcSystem(String url, String user, String password) {
    this.url = url + (url.contains("?") ? "&" : "?") + "useServerPrepStmts=true";
    this.user = user;
    this.password = password;
  }

  /** Returns a pool of connections, which the caller must close. */
  public MariaDbPoolDataSource pool() throws SQLException {
    MariaDbPoolDataSource pool = new MariaDbPoolDataSource();
    pool.setUser(user);
    pool.setPassword(password);
    pool.setUrl(url);
    return pool;
  }

  public Connection connect() throws SQLException {
    Connection connection = DriverManager.getConnection(url, user, password);
    connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
    connection.setAutoCommit(false);
    return connection;
  }

  /**
   * Returns a client that submits single envelopes to random mailboxes. Each has its own commit.
   */
  Client submitter(String prefix, int mailboxes, int seed) {
    Random random = new Random(seed);
    List<Long> ids = ids(IntStream.range(0, mailboxes).mapToObj(i -> prefix + i).toList());
    return client(
        connection -> {
          JdbcStatements statements = new JdbcStatements(connection);
          return () -> {
            statements.submit(ids.get(random.nextInt(ids.size())));
            return 1;
          };
        });
  }

  /**
   * Returns a client that submits a hundred envelopes, reads them with one query, and finalizes
   * them in one transaction.
   */
  Client life(String mailbox) {
    long id = ids(List.of(mailbox)).get(0);
    return client(
        connection -> {
          JdbcStatements statements = new JdbcStatements(connection);
          return () -> {
            for (int i = 0; i < 100; i++) {
              statements.submit(id);
            }
            return statements.finalizePage(id);
          };
        });
  }

  /** Stores many envelopes or tombstones at once, for the growth scenarios. */
  void fill(String table, String mailbox, int from, int to) {
    try (Connection connection = connect();
        PreparedStatement rows =
            connection.prepareStatement(
                table.equals("envelope") ? Rows.ENVELOPES : Rows.TOMBSTONES);
        PreparedStatement counters =
            connection.prepareStatement(
                "UPDATE mailbox SET pending_count = pending_count + ?,"
                    + " pending_bytes = pending_bytes + ? * 1024,"
                    + " next_sequence = next_sequence + ? WHERE id = ?")) {
      long id = ids(List.of(mailbox)).get(0);
      for (int i = from; i < to; i += Rows.STEP) {
        int count = Math.min(Rows.STEP, to - i);
        rows.setLong(1, id);
        rows.setInt(2, i + 1);
        rows.setInt(3, i + count);
        rows.executeUpdate();
        int pending = table.equals("envelope") ? count : 0;
        counters.setInt(1, pending);
        counters.setInt(2, pending);
        counters.setInt(3, count);
        counters.setLong(4, id);
        counters.executeUpdate();
        connection.commit();
      }
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Returns the ids of mailboxes of the domain {@code main}. Each name is looked up once. */
  private List<Long> ids(List<String> names) {
    return names.stream().map(name -> ids.computeIfAbsent(name, this::id)).toList();
  }

  private long id(String name) {
    try (Connection connection = connect();
        PreparedStatement query =
            connection.prepareStatement(
                "SELECT m.id FROM mailbox m JOIN domain d ON d.id = m.domain_id"
                    + " WHERE d.name = 'main' AND m.name = ?")) {
      query.setString(1, name);
      try (ResultSet rows = query.executeQuery()) {
        rows.next();
        return rows.getLong(1);
      }
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  /** A unit of work, with the result of {@link Client#work}. */
  public interface Work {
    int run() throws SQLException;
  }

  /** Prepares the statements of a client. */
  public interface Preparation {
    Work on(Connection connection) throws SQLException;
  }

  /** Returns a client with its own connection. */
  public Client client(Preparation preparation) {
    try {
      Connection connection = connect();
      return new JdbcClient(connection, preparation.on(connection));
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  private record JdbcClient(Connection connection, Work unit) implements Client {
    @Override
    public int work() {
      try {
        return unit.run();
      } catch (SQLException e) {
        throw new IllegalStateException(e);
      }
    }

    @Override
    public void close() {
      try {
        connection.close();
      } catch (SQLException e) {
        throw new IllegalStateException(e);
      }
    }
  }

  private static final class Rows {
    static final int STEP = 5_000;
    static final String ENVELOPES =
        "INSERT INTO envelope (mailbox_id, sequence, sender, message_id, digest, body_bytes,"
            + " protocol_version, accepted_at, expires_at, body) SELECT ?, seq, 'bench',"
            + " CONCAT('pending-', seq), UNHEX(SHA2(REPEAT('x', 1024), 256)), 1024, 1,"
            + " UTC_TIMESTAMP(3), UTC_TIMESTAMP(3) + INTERVAL 7 DAY, REPEAT('x', 1024)"
            + " FROM seq_1_to_100000000"
            + " WHERE seq BETWEEN ? AND ?";
    static final String TOMBSTONES =
        "INSERT INTO tombstone (mailbox_id, sequence, sender, message_id, finalization, digest,"
            + " accepted_at, finalized_at) SELECT ?, seq, 'bench', CONCAT('finalized-', seq), 0,"
            + " UNHEX(SHA2(seq, 256)), UTC_TIMESTAMP(3), UTC_TIMESTAMP(3) FROM"
            + " seq_1_to_100000000 WHERE seq BETWEEN ? AND ?";
  }
}

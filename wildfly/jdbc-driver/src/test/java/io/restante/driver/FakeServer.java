package io.restante.driver;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** Answers the statements of {@link ProcessList}, without a database. */
final class FakeServer {
  /** The statements that were no queries. */
  final List<String> executed = new ArrayList<>();

  /** The value of {@code wsrep_sync_wait}, or null if the server does not know the variable. */
  Integer syncWait;

  /** Thrown by each statement that is no query, unless it is null. */
  SQLException failure;

  /** The server and its start. */
  String run = "first";

  /** Whether the server has sessions that it does not show. */
  boolean hides;

  private final List<List<?>> sessions = new ArrayList<>();

  enum Doing {
    NOTHING,
    A_STATEMENT,
    SENDING
  }

  void add(DatabaseSessionId session, Doing doing, long millis) {
    sessions.add(
        List.of(
            session.id(),
            session.client(),
            doing == Doing.NOTHING,
            doing == Doing.SENDING,
            millis));
  }

  ProcessList list() throws SQLException {
    Statement statement =
        fake(
            Statement.class,
            (proxy, method, arguments) ->
                switch (method.getName()) {
                  case "executeQuery" -> result(query((String) arguments[0]));
                  case "execute" -> execute((String) arguments[0]);
                  default -> null;
                });
    return new ProcessList(fake(Connection.class, (proxy, method, arguments) -> statement));
  }

  private List<List<?>> query(String sql) {
    if (sql.contains("PROCESSLIST")) {
      return List.copyOf(sessions);
    }
    if (sql.contains(DatabaseSessionId.SERVER_RUN_SQL)) {
      return List.of(List.of(run));
    }
    return syncWait == null ? List.of() : List.of(List.of("wsrep_sync_wait", syncWait));
  }

  private boolean execute(String sql) throws SQLException {
    if (sql.startsWith("SHOW EXPLAIN")) {
      throw hides
          ? new SQLException("Denied", "42000", 1227)
          : new SQLException("Unknown", "HY000", 1094);
    }
    executed.add(sql);
    if (failure != null) {
      throw failure;
    }
    return false;
  }

  private static ResultSet result(List<List<?>> rows) {
    AtomicInteger row = new AtomicInteger(-1);
    return fake(
        ResultSet.class,
        (proxy, method, arguments) ->
            switch (method.getName()) {
              case "next" -> row.incrementAndGet() < rows.size();
              case "close" -> null;
              default -> rows.get(row.get()).get((Integer) arguments[0] - 1);
            });
  }

  private static <T> T fake(Class<T> type, InvocationHandler handler) {
    return type.cast(
        Proxy.newProxyInstance(FakeServer.class.getClassLoader(), new Class<?>[] {type}, handler));
  }
}

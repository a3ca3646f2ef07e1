package org.example.guarded;

import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;

/** Counts the runs of each order, and fails until the order is healed. */
final class OrderHandler {
  static final Map<String, Integer> RUNS = new ConcurrentHashMap<>();
  static final Set<String> HEALED = ConcurrentHashMap.newKeySet();

  private OrderHandler() {}

  /** The first word of the order selects the failure. */
  static void handle(Message message) {
    String order = orderOf(message);
    RUNS.merge(order, 1, Integer::sum);
    if (HEALED.contains(order)) {
      return;
    }
    try {
      switch (order.split("-", 2)[0]) {
        case "disconnected" -> execute("RestanteDS", "KILL CONNECTION_ID()");
        case "hidden" -> executeAndHideErrors();
        default -> throw new IllegalArgumentException("refused " + order);
      }
    } catch (SQLException | NamingException e) {
      throw new IllegalStateException(e);
    }
  }

  static String orderOf(Message message) {
    try {
      return message.getStringProperty("orderId");
    } catch (JMSException e) {
      throw new IllegalStateException(e);
    }
  }

  private static void executeAndHideErrors() throws NamingException {
    try {
      execute("RelayedXa", "SELECT 1");
    } catch (SQLException hidden) {
      throw new IllegalStateException("The order was not stored.");
    }
  }

  @SuppressWarnings("BanJNDI")
  private static void execute(String name, String sql) throws SQLException, NamingException {
    DataSource datasource = InitialContext.doLookup("java:jboss/datasources/" + name);
    try (Connection connection = datasource.getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }
}

package io.restante.test.decision.inbox;

import io.restante.test.jms.scripted.LastSynchronization;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;

/** What the servlet and the MDBs do in the thread's transaction. */
@SuppressWarnings("BanJNDI") // The tests choose the names.
final class TransactionHooks {
  static final String DATASOURCES = "java:jboss/datasources/";

  private TransactionHooks() {}

  static <T> T lookUp(Class<T> type, String name) {
    try {
      return type.cast(InitialContext.doLookup(name));
    } catch (NamingException e) {
      throw new IllegalStateException(e);
    }
  }

  static TransactionSynchronizationRegistry registry() {
    return lookUp(
        TransactionSynchronizationRegistry.class, "java:comp/TransactionSynchronizationRegistry");
  }

  static void book(String datasource, String text) {
    DataSource source = lookUp(DataSource.class, datasource);
    try (Connection connection = source.getConnection();
        PreparedStatement insert =
            connection.prepareStatement("INSERT INTO entry (text) VALUES (?)")) {
      insert.setString(1, text);
      insert.executeUpdate();
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Runs a task after the reservation, before the commit. */
  static void whenReserved(Runnable task) {
    LastSynchronization.register(registry(), task, () -> {});
  }

  /** Runs a task after the commit, before the inbox learns of it. */
  static void whenCommitted(Runnable task) {
    registry()
        .registerInterposedSynchronization(
            new Synchronization() {
              @Override
              public void beforeCompletion() {}

              @Override
              public void afterCompletion(int status) {
                task.run();
              }
            });
  }
}

package io.restante.spring;

import io.restante.client.outbox.Outbox;
import io.restante.mailbox.Submission;
import io.restante.queue.OutgoingMessage;
import io.restante.topic.OutgoingEvent;
import java.sql.Connection;
import java.sql.SQLException;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Writes to the outbox with the connection of Spring's transaction. It locks only its own new row.
 * A crash before the commit leaves neither this row nor the application's change.
 */
record OutboxSender(Outbox outbox, JdbcTemplate jdbc) implements Sender {
  private interface Insert {
    void run(Connection connection) throws SQLException;
  }

  @Override
  public void send(OutgoingMessage message) {
    store(connection -> outbox.send(connection, message), () -> outbox.send(message));
  }

  @Override
  public void send(OutgoingEvent event) {
    store(connection -> outbox.send(connection, event), () -> outbox.send(event));
  }

  @Override
  public void send(Submission envelope) {
    store(connection -> outbox.send(connection, envelope), () -> outbox.send(envelope));
  }

  @Override
  public boolean once(String scope, String id) {
    return inTransaction(connection -> outbox.once(connection, scope, id));
  }

  private void store(Insert joining, Runnable alone) {
    if (TransactionSynchronizationManager.isActualTransactionActive()) {
      inTransaction(
          connection -> {
            joining.run(connection);
            return null;
          });
    } else {
      alone.run();
    }
  }

  private <T> T inTransaction(ConnectionCallback<T> work) {
    return jdbc.execute(
        (Connection connection) -> {
          if (!TransactionSynchronizationManager.isActualTransactionActive()
              || connection.getAutoCommit()) {
            throw new IllegalStateException(
                "The DataSource of the outbox has no transaction. Use @Transactional with its transaction manager.");
          }
          return work.doInConnection(connection);
        });
  }
}

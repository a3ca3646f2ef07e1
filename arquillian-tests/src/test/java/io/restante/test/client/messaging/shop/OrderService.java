package io.restante.test.client.messaging.shop;

import io.restante.client.RestanteClient;
import io.restante.client.outbox.Outbox;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.transaction.Transactional;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;

@ApplicationScoped
public class OrderService {
  @Inject DataSource database;
  @Inject Outbox outbox;

  @Produces
  @Singleton
  static Outbox outbox(RestanteClient client, DataSource database) {
    return client.outbox(database).start();
  }

  @Transactional(rollbackOn = SQLException.class)
  public void place(String id, String order) throws SQLException {
    try (Connection connection = database.getConnection()) {
      outbox.send(connection, OutgoingMessage.of(QueueAddress.of("shipping"), id, order));
      Orders.insert(connection, id); // the application's own SQL
    }
  }
}

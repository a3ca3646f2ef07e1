package io.restante.test.client.outbox;

import static io.restante.client.outbox.OutboxState.PENDING;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.client.RestanteClient;
import io.restante.client.outbox.Outbox;
import io.restante.client.outbox.OutboxItem;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import io.restante.test.harness.InsideServer;
import io.restante.test.harness.Management;
import io.restante.test.harness.TestServer;
import jakarta.annotation.Resource;
import jakarta.transaction.UserTransaction;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.dmr.ModelNode;
import org.jboss.dmr.ValueExpression;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * An outbox in an application on WildFly. It reaches no server, so committed items stay pending.
 */
@ExtendWith(ArquillianExtension.class)
@Tag("thorough")
class JtaOutboxIT {
  private static final String DATASOURCE = "java:jboss/datasources/ShopOutbox";

  @Resource(lookup = DATASOURCE)
  private DataSource database;

  @Resource private UserTransaction transaction;

  @Deployment
  static WebArchive deployment() {
    ModelNode add =
        Management.operation("add", "subsystem", "datasources", "data-source", "ShopOutbox");
    add.get("jndi-name").set(DATASOURCE);
    add.get("driver-name").set("mariadb");
    add.get("connection-url").set(new ValueExpression("${env.RESTANTE_DB_URL}"));
    add.get("user-name").set(new ValueExpression("${env.RESTANTE_DB_USER}"));
    add.get("password").set(new ValueExpression("${env.RESTANTE_DB_PASSWORD}"));
    add.get("new-connection-sql").set("USE shop");
    TestServer.management().execute(add);
    return InsideServer.archive(JtaOutboxIT.class)
        .addAsLibraries(InsideServer.jarOf(RestanteClient.class));
  }

  @Test
  void onlyCallsWithAConnectionJoinTheTransaction() throws Exception {
    try (RestanteClient client =
        RestanteClient.builder().endpoint("http://localhost:1").token(() -> "none").build()) {
      transaction.begin();
      Outbox outbox = client.outbox(database).start();
      sendOnce(outbox, "rolled-back");
      outbox.send(message("independent"));
      transaction.rollback();

      transaction.begin();
      sendOnce(outbox, "committed");
      sendOnce(outbox, "repeated");
      transaction.commit();

      assertThat(outbox.list(PENDING, 0, 10))
          .extracting(OutboxItem::itemId)
          .containsExactly("independent", "committed");
    }
  }

  private void sendOnce(Outbox outbox, String id) throws SQLException {
    try (Connection connection = database.getConnection()) {
      if (outbox.once(connection, "shipping", "order-17")) {
        outbox.send(connection, message(id));
      }
    }
  }

  private static OutgoingMessage message(String id) {
    return OutgoingMessage.of(QueueAddress.of("shipping"), id, "1");
  }
}

package io.restante.test.amqp.failover;

import static io.restante.test.harness.Management.operation;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.FaultServer;
import io.restante.test.harness.Management;
import io.restante.test.harness.OnFaultServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.queue.QueueBooks;
import io.restante.test.queue.RestQueue;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.Message;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.junit.jupiter.api.Test;

@OnFaultServer
class SuspensionIT {
  /** Shorter than a lease, so that no lease expires while the test waits. */
  private static final Duration LIMIT = Duration.ofSeconds(25);

  private static final List<String> IDS = List.of("in-work", "prefetched-1", "prefetched-2");
  private static final int READY = 1;

  private final OwnServer own = FaultServer.running();

  /** A message that counted an attempt would be parked. */
  private final RestQueue queue =
      RestQueue.in(TestDomain.newDomain(own.admin(0)), Map.of("maxAttempts", 1));

  private final String uri = "amqpws://127.0.0.1:" + own.node(0).httpPort() + "/restante/amqp";

  @Test
  void suspendedServerClosesConnectionsAndReleasesTheirMessages() throws Exception {
    queue.enqueueAll(IDS);
    CompletableFuture<JMSException> closed = new CompletableFuture<>();
    try (JMSContext jms = factory(uri).createContext(JMSContext.CLIENT_ACKNOWLEDGE);
        Management management = own.management(0)) {
      jms.setExceptionListener(closed::complete);
      assertThat(consumer(jms).receive(LIMIT.toMillis())).isNotNull();
      await().atMost(LIMIT).until(() -> queue.counter("inFlightMessages") == IDS.size());

      management.execute(operation("suspend"));
      try {
        assertThat(await().atMost(LIMIT).until(() -> closed.getNow(null), error -> error != null))
            .hasMessageContaining("The node is suspended.")
            .hasMessageContaining("amqp:connection:forced");
        awaitAllReady();
        assertThatThrownBy(() -> factory(uri).createContext().close())
            .isInstanceOf(JMSRuntimeException.class)
            .hasMessageContaining("503");
      } finally {
        management.execute(operation("resume"));
      }
    }

    String failover = "failover:(%s)?failover.maxReconnectAttempts=10".formatted(uri);
    try (JMSContext jms = factory(failover).createContext()) {
      JMSConsumer consumer = consumer(jms);
      for (String id : IDS) {
        Message message = consumer.receive(LIMIT.toMillis());
        assertThat(message.getBody(String.class)).contains(id);
        assertThat(message.getIntProperty("JMSXDeliveryCount")).isOne();
      }
    }
  }

  /** Reads the database, because a suspended server refuses REST. */
  private void awaitAllReady() throws SQLException {
    try (Connection database = own.openDatabase()) {
      QueueBooks rows = new QueueBooks(database, queue);
      await().atMost(LIMIT).until(() -> rows.count(READY), ready -> ready == IDS.size());
      rows.requireRight();
    }
  }

  private ConnectionFactory factory(String address) {
    return new JmsConnectionFactory("test", own.adminToken(), address);
  }

  private JMSConsumer consumer(JMSContext jms) {
    return jms.createConsumer(jms.createQueue(queue.path()));
  }
}

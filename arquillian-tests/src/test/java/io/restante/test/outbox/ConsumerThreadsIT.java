package io.restante.test.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.harness.FaultServer;
import io.restante.test.harness.Hold;
import io.restante.test.harness.Management;
import io.restante.test.harness.OnFaultServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.inbox.DeployedShop;
import io.restante.test.start.Redeployment;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restante's message-driven beans have threads of their own. */
@OnFaultServer
class ConsumerThreadsIT {

  /** The default of {@code maxSession}. */
  private static final int SESSIONS = 15;

  /**
   * WildFly has four instances of a message-driven bean for each core. On two cores, they and the
   * sessions of acknowledgements need more than the 16 threads that all deployments share.
   */
  private static final int ORDERS = 4;

  private static final String RULES =
      """
      RULE hold acknowledgements
      CLASS org.apache.activemq.artemis.ra.inflow.ActiveMQMessageHandler
      METHOD onMessage
      IF $1.getAddress().endsWith("restante.ack") AND NOT flagged("%1$s")
      DO %2$s
      ENDRULE
      RULE hold orders
      CLASS io.restante.test.shop.OrderConsumer
      METHOD onMessage
      IF NOT flagged("%1$s")
      DO %3$s
      ENDRULE
      RULE release
      CLASS io.restante.test.shop.OrderServlet
      METHOD doDelete
      IF TRUE
      DO flag("%1$s"); signalWake("%1$s")
      ENDRULE
      """;

  private final OwnServer own = FaultServer.running();

  @Test
  void beansOfAnApplicationRunWhileAllAcknowledgementsWait(@TempDir Path directory)
      throws SQLException {
    AcknowledgedEnvelopes envelopes = new AcknowledgedEnvelopes(own);
    Hold acknowledgements = new Hold(directory);
    Hold orders = new Hold(directory);
    String released = "released " + FaultServer.rules().nextNumber();
    DeployedShop shop = DeployedShop.on(own);
    try {
      shop.awaitReady();
      FaultServer.rules()
          .add(RULES.formatted(released, acknowledgements.until(released), orders.until(released)));

      // The events of one request share a message, which occupies one session.
      await()
          .atMost(Duration.ofMinutes(1))
          .until(
              () -> {
                envelopes.finalizeSome(1);
                return acknowledgements.threads() == SESSIONS;
              });
      shop.order("order=beside-acknowledgements&count=" + ORDERS).expect(200);

      orders.awaitThreads(ORDERS);
    } finally {
      shop.client().delete("/orders?order=none").expect(200);
      shop.awaitEmpty();
      shop.undeploy();
    }
    envelopes.assertEachAcknowledgedOnce();
  }

  @Test
  void threadsEndWhenRestanteIsUndeployed() throws SQLException {
    AcknowledgedEnvelopes envelopes = new AcknowledgedEnvelopes(own);
    envelopes.finalizeSome(SESSIONS);
    envelopes.assertEachAcknowledgedOnce();
    assertThat(threadsOfOwnPools()).isNotEmpty();

    Redeployment ear = Redeployment.on(own);
    try (ear) {
      await()
          .atMost(Duration.ofSeconds(30))
          .untilAsserted(() -> assertThat(threadsOfOwnPools()).isEmpty());
    }
  }

  private List<String> threadsOfOwnPools() {
    try (Management management = own.management(0)) {
      return management.threadNames().stream()
          .filter(name -> name.contains("client-factory"))
          .toList();
    }
  }
}

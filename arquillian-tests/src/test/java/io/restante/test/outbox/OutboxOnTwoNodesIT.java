package io.restante.test.outbox;

import static io.restante.test.harness.Management.operation;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.harness.Management;
import io.restante.test.harness.OnTwoNodes;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Soak;
import io.restante.test.harness.Together;
import io.restante.test.harness.TwoNodes;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Two nodes with one database. Each one has its own Artemis. */
@OnTwoNodes
@Isolated
class OutboxOnTwoNodesIT {

  private static final Duration LIMIT = Duration.ofMinutes(1);
  private static final String[] ACK_QUEUE = {
    "subsystem", "messaging-activemq", "server", "default", "jms-queue", "restante.ack"
  };

  private static OwnServer own;

  @BeforeAll
  static void start() {
    own = TwoNodes.running();
  }

  @Test
  void eventsOfBothNodesAreCarriedOutOnce() throws SQLException {
    List<AcknowledgedEnvelopes> envelopes =
        List.of(new AcknowledgedEnvelopes(own), new AcknowledgedEnvelopes(own));

    for (int round = 0; round < Soak.size(3, 10); round++) {
      Together.call(
          2,
          node -> {
            envelopes.get(node).finalizeSome(20, node);
            return node;
          });
    }

    for (AcknowledgedEnvelopes each : envelopes) {
      each.assertEachAcknowledgedOnce();
    }
  }

  /** The messages of these events are in the Artemis of the killed node. */
  @Test
  void eventsOfAKilledNodeAreCarriedOutByTheOtherNode() throws SQLException {
    AcknowledgedEnvelopes envelopes = new AcknowledgedEnvelopes(own);
    try {
      for (int node = 0; node < own.size(); node++) {
        pause(node);
      }
      envelopes.finalizeSome(100, 1);
      await().atMost(LIMIT).until(() -> envelopes.count("PUBLISHED") == 100);

      own.node(1).kill();

      resume(0);
      envelopes.finalizeSome(20, 0);
      envelopes.passTime(Duration.ofMinutes(3));
      envelopes.assertEachAcknowledgedOnce();
    } finally {
      if (!own.node(1).isRunning()) {
        own.node(1).start().awaitReady();
      }
      resume(0);
      resume(1);
    }
    envelopes.assertEachAcknowledgedOnce();
    await().atMost(LIMIT).until(() -> messages(1) == 0);
    envelopes.assertEachAcknowledgedOnce();
    assertThat(envelopes.count("DONE")).isEqualTo(120);
  }

  private static void pause(int node) {
    try (Management management = own.management(node)) {
      management.execute(operation("pause", ACK_QUEUE));
    }
  }

  private static void resume(int node) {
    try (Management management = own.management(node)) {
      management.execute(operation("resume", ACK_QUEUE));
    }
  }

  private static long messages(int node) {
    try (Management management = own.management(node)) {
      return management.execute(operation("count-messages", ACK_QUEUE)).asLong();
    }
  }
}

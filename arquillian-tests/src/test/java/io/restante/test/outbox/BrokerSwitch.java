package io.restante.test.outbox;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.harness.FaultServer;
import io.restante.test.harness.Management;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.ServerRules;
import java.time.Duration;

/**
 * A switch that disconnects a running node from its Artemis, and connects it again. It stops and
 * starts the acceptor for connections from within the server. A stop ends these connections and
 * refuses new ones.
 *
 * <p>No management operation does this, so a Byteman rule does it during another operation.
 * Stopping the whole Artemis is not an option: WildFly would remove its JNDI entries and stop the
 * applications that use them.
 */
final class BrokerSwitch {
  private static final Duration LIMIT = Duration.ofMinutes(1);

  private static final String RULE =
      """
      RULE %1$s the acceptor
      CLASS org.apache.activemq.artemis.core.management.impl.QueueControlImpl
      METHOD countMessages(String)
      AT ENTRY
      IF NOT flagged("%1$s")
      DO flag("%1$s"); $0.server.getRemotingService().getAcceptor("in-vm").%1$s()
      ENDRULE
      """;

  private final OwnServer own;
  private final ServerRules rules = FaultServer.rules();

  BrokerSwitch(OwnServer own) {
    this.own = own;
  }

  /** Disconnects the broker. Waits until the readiness checks report this. */
  void disconnect() {
    perform("stop");
    awaitMessaging("DEGRADED");
  }

  /** Connects the broker again. Waits until the readiness checks report this. */
  void reconnect() {
    perform("start");
    awaitMessaging("UP");
    rules.removeAll();
  }

  private void perform(String change) {
    rules.add(RULE.formatted(change));
    try (Management management = own.management(0)) {
      management.execute(Management.onArtemis("count-messages", "jms-queue", "restante.expiry"));
    }
  }

  private void awaitMessaging(String status) {
    await().atMost(LIMIT).until(() -> messaging().equals(status));
  }

  /** Returns the status of the broker in the readiness checks. Requires that the node is ready. */
  String messaging() {
    JsonNode checks =
        RestClient.at(own.rootUri(0).resolve("health"))
            .get("/ready")
            .expect(200)
            .json()
            .path("checks");
    for (JsonNode check : checks) {
      if (check.path("name").asText().equals("messaging")) {
        return check.path("status").asText();
      }
    }
    throw new AssertionError(checks);
  }
}

package io.restante.test.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.harness.FaultServer;
import io.restante.test.harness.HeldMoment;
import io.restante.test.harness.OnFaultServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Soak;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Outbox events that take effect once, although the node or the broker fails between their commit
 * and their effect. With {@code -Psoak}, the node is killed 20 times, and the broker is
 * disconnected for a minute. {@code SharedKillsIT} has the short form of the kills.
 */
@OnFaultServer
@Isolated
class OutboxTroubleIT {
  private static final Duration OUTAGE = Duration.ofSeconds(Soak.size(3, 60));

  private final OwnServer own = FaultServer.running();

  @Test
  @Tag("soak")
  void killedNodeLosesNoEventAndRepeatsNoEffect(@TempDir Path directory) throws SQLException {
    for (int round = 0; round < Soak.repeats(1, 20); round++) {
      HeldMoment.killAt(OutboxMoments.inFlight(own, directory));
    }
  }

  @Test
  void submitsSucceedWithoutTheBrokerAndTheirEventsFollowLater() throws SQLException {
    AcknowledgedEnvelopes envelopes = new AcknowledgedEnvelopes(own);
    BrokerSwitch broker = new BrokerSwitch(own);
    envelopes.finalizeSome(20);
    broker.disconnect();
    long begin = System.nanoTime();
    int stored = 0;
    do {
      envelopes.finalizeSome(20);
      stored += 20;
      assertThat(broker.messaging()).isEqualTo("DEGRADED");
    } while (System.nanoTime() - begin < OUTAGE.toNanos());
    envelopes.read();
    assertThat(envelopes.count("PENDING")).isGreaterThanOrEqualTo(stored);

    broker.reconnect();

    envelopes.passTime(AcknowledgedEnvelopes.LONG);
    envelopes.assertEachAcknowledgedOnce();
    assertThat(envelopes.attempts()).as("no attempt is counted without a broker").isLessThan(3);
  }
}

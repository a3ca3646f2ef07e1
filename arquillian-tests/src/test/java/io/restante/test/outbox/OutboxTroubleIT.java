package io.restante.test.outbox;

import static io.restante.test.harness.Management.operation;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.harness.FaultServer;
import io.restante.test.harness.Management;
import io.restante.test.harness.OnFaultServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.ServerRules;
import io.restante.test.harness.Soak;
import io.restante.test.start.Timers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Outbox events that take effect once, although the node or the broker fails between their commit
 * and their effect. With {@code -Psoak}, the node is killed 20 times, and the broker is
 * disconnected for a minute.
 */
@OnFaultServer
class OutboxTroubleIT {

  private static final Duration LIMIT = Duration.ofMinutes(1);

  /** Longer than a claim lasts (30 s), and than a consumer may take (2 min). */
  private static final Duration LONG = Duration.ofMinutes(3);

  private static final int ROUNDS = Soak.repeats(1, 20);
  private static final Duration OUTAGE = Duration.ofSeconds(Soak.size(3, 60));
  private static final String[] ACK_QUEUE = {
    "subsystem", "messaging-activemq", "server", "default", "jms-queue", "restante.ack"
  };

  private static final ServerRules RULES = FaultServer.rules();

  private final OwnServer own = FaultServer.running();

  @Test
  void killedNodeLosesNoEventAndRepeatsNoEffect() throws SQLException {
    AcknowledgedEnvelopes envelopes = new AcknowledgedEnvelopes(own);
    for (int round = 0; round < ROUNDS; round++) {
      awaitEmptyQueue();
      RULES.add(Moment.deathAt(Moment.PUBLISHED, Moment.RECEIVED, Moment.HANDLED, Moment.DONE));

      envelopes.finalizeSomeAtADyingNode(20, () -> restartAfterDeath(false));

      assertEachAcknowledgedOnceAfterALongTime(envelopes);
    }
  }

  /** Half of the events are in the broker's queue, and the others are claimed. */
  @Test
  void eventsSurviveTheLossOfTheBrokersJournal() throws SQLException {
    AcknowledgedEnvelopes envelopes = new AcknowledgedEnvelopes(own);
    try (Management management = own.management(0)) {
      management.execute(operation("pause", ACK_QUEUE));
    }
    envelopes.finalizeSome(20);
    await().atMost(LIMIT).until(() -> envelopes.count("PUBLISHED") == 20);
    RULES.add(Moment.deathAt(Moment.CLAIMED));

    envelopes.finalizeSomeAtADyingNode(20, () -> restartAfterDeath(true));

    assertEachAcknowledgedOnceAfterALongTime(envelopes);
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

    envelopes.passTime(LONG);
    envelopes.assertEachAcknowledgedOnce();
    assertThat(envelopes.attempts()).as("no attempt is counted without a broker").isLessThan(3);
  }

  /** Triggers the reconciler, which otherwise runs every ten seconds. */
  private void assertEachAcknowledgedOnceAfterALongTime(AcknowledgedEnvelopes envelopes)
      throws SQLException {
    envelopes.passTime(LONG);
    try (Management management = own.management(0)) {
      Timers.trigger(management, "reconcile outbox events");
    }
    envelopes.assertEachAcknowledgedOnce();
  }

  /** Waits until the queue is empty. It can still have messages that were published twice. */
  private void awaitEmptyQueue() {
    try (Management management = own.management(0)) {
      await()
          .atMost(LIMIT)
          .until(() -> management.execute(operation("count-messages", ACK_QUEUE)).asLong() == 0);
    }
  }

  private void restartAfterDeath(boolean journalLost) {
    await().atMost(LIMIT).until(() -> !own.node(0).isRunning());
    if (journalLost) {
      delete(own.node(0).dataDirectory().resolve("activemq"));
    }
    own.node(0).start().awaitReady();
  }

  private static void delete(Path directory) {
    try (Stream<Path> paths = Files.walk(directory)) {
      List<Path> deepestFirst = paths.sorted(Comparator.reverseOrder()).toList();
      for (Path path : deepestFirst) {
        Files.delete(path);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

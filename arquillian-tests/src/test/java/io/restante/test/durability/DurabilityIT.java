package io.restante.test.durability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.restante.test.atomic.AtomicWorkload;
import io.restante.test.client.worker.WorkerWorkload;
import io.restante.test.harness.FaultServer;
import io.restante.test.harness.MachineSpeed;
import io.restante.test.harness.OnFaultServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.ServerLog;
import io.restante.test.harness.Soak;
import io.restante.test.inbox.InboxWorkload;
import io.restante.test.saga.SagaWorkload;
import io.restante.test.topic.GroupWorkload;
import io.restante.test.topic.TopicWorkload;
import io.restante.test.transfer.MoveWorkload;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * The answers of the server stay true after kills and stops of WildFly and MariaDB. All workloads
 * share two kills with the traffic of mailboxes. With {@code -Psoak}, that traffic meets 200 more.
 */
@OnFaultServer
@Isolated
class DurabilityIT {

  private static final int MORE_ROUNDS = Soak.repeats(0, 200);

  /** MariaDB restarts in one second and WildFly in ten, so MariaDB is killed more often. */
  private static final List<Crash> CRASHES =
      List.of(
          Crash.BOTH,
          Crash.DATABASE,
          Crash.DATABASE,
          Crash.SERVER,
          Crash.DATABASE,
          Crash.SERVER,
          Crash.DATABASE,
          Crash.SERVER,
          Crash.DATABASE,
          Crash.DATABASE);

  private static final Duration OUTAGE = Duration.ofSeconds(Soak.size(3, 60));

  private static final Duration LONGEST_STOP = Duration.ofSeconds(10);

  private final OwnServer own = FaultServer.running();

  /** Waits for the node, which may not have noticed yet that its database is back. */
  @BeforeEach
  void awaitReady() {
    own.node(0).awaitReady();
  }

  @TestFactory
  Stream<DynamicTest> answersStayTrueAfterADatabaseOutageKillsAndARestart() {
    Duration longestStop = MachineSpeed.scale(LONGEST_STOP);
    try (Traffic traffic = Traffic.on(own)) {
      traffic.awaitProgress();
      stopDatabaseForAWhile(traffic);
      Stream<DynamicTest> workloads = killDuringAllWorkloads(traffic);
      for (int round = 0; round < MORE_ROUNDS; round++) {
        inject(CRASHES.get(round % CRASHES.size()), traffic);
      }
      Duration stop = stopServer(traffic);
      traffic.awaitProgress();
      traffic.finish();

      return Stream.concat(
          workloads,
          Stream.of(
              dynamicTest("Traffic", () -> traffic.assertNothingLost(own)),
              dynamicTest(
                  "A stop does not wait for clients",
                  () -> assertThat(stop).isLessThan(longestStop))));
    }
  }

  private Stream<DynamicTest> killDuringAllWorkloads(Traffic traffic) {
    return Workloads.run(
        List.of(
            () -> new AtomicWorkload(own.admin(0)),
            () -> new WorkerWorkload(own, 70),
            () -> new InboxWorkload(own),
            () -> new TopicWorkload(own),
            () -> new SagaWorkload(own),
            () -> new GroupWorkload(own),
            () -> new MoveWorkload(own)),
        List.of(() -> inject(Crash.DATABASE, traffic), () -> inject(Crash.BOTH, traffic)));
  }

  private void inject(Crash crash, Traffic traffic) {
    if (crash == Crash.DATABASE) {
      crash.kill(own);
      traffic.awaitRefusals();
      crash.recover(own);
    } else {
      traffic.observations().serverGoes();
      crash.kill(own);
      crash.recover(own);
      traffic.observations().serverIsBack();
    }
    traffic.awaitProgress();
  }

  /**
   * Stops MariaDB for a time. The node must keep running, refuse requests, and not fill its log.
   */
  private void stopDatabaseForAWhile(Traffic traffic) {
    long pid = own.node(0).pid();
    ServerLog log = ServerLog.fromNow(own);
    long begin = System.nanoTime();
    own.database().stop();
    do {
      traffic.awaitRefusals();
    } while (System.nanoTime() - begin < OUTAGE.toNanos());
    own.database().start();
    traffic.awaitProgress();
    TroubledDatabaseIT.assertQuiet(log);
    assertThat(own.node(0).pid()).isEqualTo(pid);
  }

  /** Stops and starts the node. Returns how long the undeployment took. */
  private Duration stopServer(Traffic traffic) {
    try (WaitingClients clients = new WaitingClients(own)) {
      traffic.observations().serverGoes();
      Duration stop = clients.stopNode();
      own.node(0).start().awaitReady();
      traffic.observations().serverIsBack();
      return stop;
    }
  }

  @Test
  void nodeIsNotReadyWhileItsDatabaseIsDown() {
    own.database().kill();

    await().atMost(Duration.ofSeconds(30)).until(() -> readiness().status() == 503);
    assertThat(readiness().text("status")).isEqualTo("DOWN");
    await()
        .atMost(Duration.ofSeconds(30))
        .until(() -> readiness().text().contains("no connection"));
    assertThat(RestClient.at(health()).get("/live").status()).isEqualTo(200);

    own.database().start();

    await().atMost(Duration.ofSeconds(30)).until(() -> readiness().status() == 200);
    assertThat(readiness().text("status")).isEqualTo("UP");
  }

  private Reply readiness() {
    return RestClient.at(health()).get("/ready");
  }

  private URI health() {
    return own.rootUri(0).resolve("health");
  }
}

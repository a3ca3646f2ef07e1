package io.restante.test.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.atomic.AtomicWorkload;
import io.restante.test.durability.Workload;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.MachineSpeed;
import io.restante.test.harness.OnOwnServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.ServerLog;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Two nodes under load over REST, AMQP, a push and an application, while their connections are cut,
 * silenced and redirected, and the primary becomes read-only or changes. The test prints how long
 * each kind of fault has stopped the clients.
 */
@OnOwnServer
@Isolated
class DatabaseFaultsIT {

  private static final Duration RECOVERY = Duration.ofSeconds(30);

  private final Map<DatabaseFault, List<Duration>> recoveries = new EnumMap<>(DatabaseFault.class);

  @Test
  void noAnsweredWriteIsLostOrDoubled() throws IOException, SQLException {
    Duration longestRecovery = MachineSpeed.scale(RECOVERY);
    try (ReplicatedSetup setup = new ReplicatedSetup()) {
      setup.start();
      OwnServer own = setup.own();
      List<ServerLog> logs = List.of(ServerLog.fromNow(own, 0), ServerLog.fromNow(own, 1));
      RestClient anyNode =
          RestClient.atAnyOf(() -> own.baseUri(ThreadLocalRandom.current().nextInt(own.size())))
              .withToken(own.adminToken());
      try (PushBook push = new PushBook(TestDomain.newDomain(own.admin(0)));
          StepBook steps = new StepBook(own, setup::openPrimary).deployOn(0).deployOn(1);
          Books books = new Books(own, push, steps);
          Workload commands = new AtomicWorkload(anyNode, 2);
          Workload amqp = new AmqpWorkload(own)) {
        books.start();
        commands.start();
        amqp.start();
        books.awaitProgress();
        for (DatabaseFault fault : DatabaseFault.plan()) {
          amqp.awaitProgress();
          System.out.printf("%s %s begins%n", Instant.now(), fault);
          fault.inject(setup);
          System.out.printf("%s %s has ended%n", Instant.now(), fault);
          recoveries.computeIfAbsent(fault, key -> new ArrayList<>()).add(books.awaitProgress());
          DatabaseFault.awaitReadiness(own, 200);
        }
        report(books);
        assertThat(logs).allMatch(DatabaseFaultsIT::namesAnotherServer);
        awaitEndOfSilentSessions(setup);
        commands.verify();
        amqp.verify();
        books.verify();
      }
    }
    assertThat(recoveries)
        .allSatisfy(
            (fault, times) ->
                assertThat(Collections.max(times)).as("%s", fault).isLessThan(longestRecovery));
  }

  private static boolean namesAnotherServer(ServerLog log) {
    return log.lines().stream().anyMatch(line -> line.contains("New connections go to"));
  }

  /** Sessions that stayed would use up the connections of the server. */
  private static void awaitEndOfSilentSessions(ReplicatedSetup setup) {
    await()
        .atMost(Duration.ofMinutes(3))
        .until(
            () -> setup.relays().stream().mapToLong(Relay::silentConnections).sum(),
            sum -> sum == 0);
  }

  private void report(Books books) {
    System.out.printf("Steps of the clients: %d%n", books.steps());
    recoveries.forEach(
        (fault, times) -> {
          List<Duration> sorted = times.stream().sorted().toList();
          System.out.printf(
              "Recovery after %s: %d faults, median %d ms, longest %d ms%n",
              fault,
              sorted.size(),
              sorted.get(sorted.size() / 2).toMillis(),
              sorted.get(sorted.size() - 1).toMillis());
        });
  }
}

package io.restante.test.durability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.FaultServer;
import io.restante.test.harness.OnFaultServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import io.restante.test.start.Redeployment;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A database that confirms commits before they are on its disk. */
@OnFaultServer
class UnflushedDatabaseIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final String REMEDY = "SET GLOBAL innodb_flush_log_at_trx_commit = 1";

  private final OwnServer own = FaultServer.running();

  @AfterEach
  void flushAgain() throws SQLException {
    own.administerDatabase(REMEDY);
    await().atMost(TIMEOUT).until(() -> ready().status() == 200);
  }

  @Test
  void runningNodeRefusesWritesUntilTheDatabaseFlushesAgain() throws SQLException {
    TestDomain domain = TestDomain.newDomain(own.admin(0));
    RestMailbox mailbox = domain.mailbox();
    RestQueue queue = RestQueue.in(domain, Map.of());
    mailbox.submit("before").expect(201);

    own.administerDatabase("SET GLOBAL innodb_flush_log_at_trx_commit = 0");

    await().atMost(TIMEOUT).untilAsserted(() -> assertThat(ready().text()).contains(REMEDY));
    ready().expect(503);
    assertThat(
            List.of(
                mailbox.submit("refused"),
                queue.enqueue("refused"),
                own.admin(0).put("/domains/" + TestDomain.unique("domain"), Map.of())))
        .allSatisfy(
            reply -> {
              assertThat(reply.expect(503).code()).isEqualTo("UNAVAILABLE");
              assertThat(reply.text()).contains(REMEDY);
            });
    assertThat(queue.counter("storedMessages")).isZero();

    flushAgain();

    mailbox.submit("after").expect(201);
    assertThat(mailbox.pendingIds()).containsExactly("before", "after");
  }

  @Test
  void nodeStartsOnlyIfTheLossIsAccepted() throws SQLException {
    try (Redeployment ear = Redeployment.on(own)) {
      own.administerDatabase("SET GLOBAL innodb_flush_log_at_trx_commit = 2");
      try {
        Redeployment.Attempt refused = ear.with(Map.of());
        assertThat(refused.deployed()).isFalse();
        assertThat(refused.log()).contains(REMEDY, "restante.db.accept-data-loss");

        Redeployment.Attempt accepted =
            ear.with(
                Map.of("restante.db.accept-data-loss", "true"),
                () -> TestDomain.newDomain(own.admin(0)).mailbox().submit("risky").expect(201));
        assertThat(accepted.deployed()).isTrue();
      } finally {
        own.administerDatabase(REMEDY);
      }
    }
  }

  private Reply ready() {
    return RestClient.at(own.rootUri(0).resolve("health")).get("/ready");
  }
}

package io.restante.test.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.durability.Workload;
import io.restante.test.failover.AmqpWorkload;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.LiveSettings;
import io.restante.test.harness.OnTwoNodes;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.TwoNodes;
import io.restante.test.queue.RestQueue;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@OnTwoNodes
@Isolated
class KillIT {

  private static final long YEAR = Duration.ofDays(366).toMillis();
  private static final Map<String, ?> RETRIES_WITH_JITTER =
      Map.of("retryJitter", "FULL", "retryBaseMillis", YEAR, "retryMaxMillis", YEAR);

  /**
   * The test also checks three effects of a crash:
   *
   * <ul>
   *   <li>The rate limits of the killed node begin again. Those of the other node do not change.
   *   <li>Messages keep the retry times that they had before the crash.
   *   <li>AMQP clients continue on the other node, and no message is lost or doubled.
   * </ul>
   */
  @Test
  void nodeAndDatabaseServeAgainAfterTheyWereKilled() throws IOException, SQLException {
    OwnServer own = TwoNodes.running();
    try (LiveSettings first = own.settings(0);
        LiveSettings second = own.settings(1);
        Workload amqp = new AmqpWorkload(own)) {
      amqp.start();
      for (LiveSettings node : List.of(first, second)) {
        node.set("restante.ratelimit.refused.per-minute", "1")
            .set("restante.ratelimit.refused.burst", "2")
            .apply();
      }
      TestDomain domain = TestDomain.newDomain(own.admin(1));
      RestQueue queue = RestQueue.in(domain, RETRIES_WITH_JITTER);
      List<String> retryTimes = createRetries(queue);
      String token = domain.principal().token();
      useUpRefusals(own.admin(0).withToken(token));
      amqp.awaitProgress();
      own.node(0).kill();
      assertThat(own.admin(1).put("/domains/main/mailboxes/hello", "{}").status()).isIn(200, 201);
      amqp.awaitProgress();

      own.node(0).start().awaitReady();
      useUpRefusals(own.admin(0).withToken(token));
      useUpRefusals(own.admin(1).withToken(token));
      amqp.awaitProgress();
      own.database().kill();
      own.database().start();

      own.node(0).awaitReady();
      own.node(1).awaitReady();
      assertThat(own.admin(0).put("/domains/main/mailboxes/hello", "{}").status()).isIn(200, 201);
      assertThat(readRetryTimes(queue)).isEqualTo(retryTimes);
      assertThat(readRetryTimes(queue.as(own.admin(0)))).isEqualTo(retryTimes);
      amqp.awaitProgress();
      amqp.verify();
    }
  }

  /**
   * Creates two messages that wait for their retry: one was nacked, and the lease of the other one
   * expired. Returns their retry times.
   */
  private static List<String> createRetries(RestQueue queue) {
    queue.enqueueAll(List.of("failed", "expired"));
    queue.result("nack", queue.take());
    queue.take(Map.of("leaseSeconds", 1));
    await().atMost(Duration.ofSeconds(30)).until(() -> queue.state("expired").equals("SCHEDULED"));
    return readRetryTimes(queue);
  }

  /** In the first second of a database, a node cannot rule out that a read has preceded it. */
  private static List<String> readRetryTimes(RestQueue queue) {
    return Stream.of("failed", "expired")
        .map(id -> await().until(() -> queue.inspect(id), read -> read.status() != 503))
        .map(read -> read.expect(200).json())
        .map(m -> m.path("notBefore").asText() + " at version " + m.path("stateVersion"))
        .toList();
  }

  private static void useUpRefusals(RestClient caller) {
    caller.get("/domains").expect(403);
    caller.get("/domains").expect(403);
    caller.get("/domains").expect(429);
  }
}

package io.restante.test.overview;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.OnTwoNodes;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Reply;
import io.restante.test.harness.TwoNodes;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A node also shows the consumers of the other one. */
@OnTwoNodes
class ConsumersOnTwoNodesIT {

  @Test
  void waitingReceiveShowsOnBothNodesUntilItEnds() {
    OwnServer own = TwoNodes.running();
    RestQueue queue = RestQueue.in(TestDomain.newDomain(own.admin(0)), Map.of());
    String path = queue.path() + "/consumers";
    assertThat(own.admin(1).get(path).expect(200).json().has("lastReceiveAt")).isFalse();

    CompletableFuture<Reply> receive =
        CompletableFuture.supplyAsync(() -> queue.receive(Map.of("waitSeconds", 25)));
    await()
        .atMost(Duration.ofSeconds(24))
        .until(() -> own.admin(1).get(path).text("waitingReceives").equals("1"));
    // While a receive waits, its time is the current second.
    await().until(() -> own.admin(0).get(path).json().equals(own.admin(1).get(path).json()));

    queue.enqueue("work").expect(201);
    receive.join();
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> own.admin(1).get(path).text("waitingReceives").equals("0"));
    assertThat(own.admin(1).get(path).json().has("lastReceiveAt")).isTrue();
  }

  @Test
  void connectedDeviceCountsOnTheOtherNode() {
    OwnServer own = TwoNodes.running();
    TestDomain domain = TestDomain.newDomain(own.admin(0));
    RestMailbox mailbox = domain.mailbox();
    String path = "/domains/" + domain.domain() + "/overview";

    CompletableFuture<Reply> pull =
        CompletableFuture.supplyAsync(() -> mailbox.pull("waitSeconds=25"));

    await()
        .atMost(Duration.ofSeconds(24))
        .until(() -> own.admin(1).get(path).json().at("/totals/connectedDevices").asInt() == 1);
    mailbox.submit("m1").expect(201);
    pull.join().expect(200);
  }
}

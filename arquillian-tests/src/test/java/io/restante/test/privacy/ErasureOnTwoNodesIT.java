package io.restante.test.privacy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.OnTwoNodes;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.TwoNodes;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** An erasure while another node has the device in its caches. */
@OnTwoNodes
class ErasureOnTwoNodesIT {
  @Test
  void otherNodeServesOnlyTheNewDeviceAsSoonAsTheNameIsFree() {
    OwnServer own = TwoNodes.running();
    RestClient first = own.admin(0);
    MarkedDevice device = new MarkedDevice(TestDomain.newDomain(own.admin(1))).used();
    CompletableFuture<Reply> waiting =
        device.client.sendAsync(
            "GET", device.mailbox.path() + "/envelopes?after=3&waitSeconds=20", null);

    first.delete(device.path).expect(202);
    Reply enrolled =
        await()
            .atMost(Duration.ofMinutes(1))
            .until(() -> device.enrol(first), reply -> reply.status() != 409)
            .expect(201);

    device.mailbox.submit("new").expect(201);
    device.mailbox.as(device.client).pull("").expect(401);
    assertThat(waiting.join().status()).isIn(401, 404);
    assertThat(device.mailbox.as(own.admin(1).withToken(enrolled.text("token"))).pendingIds())
        .containsExactly("new");
  }
}

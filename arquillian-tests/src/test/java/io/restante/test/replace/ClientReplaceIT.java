package io.restante.test.replace;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.client.RestanteClient;
import io.restante.queue.OnExpiry;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import io.restante.queue.QueuePolicy;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.TestServer;
import org.junit.jupiter.api.Test;

/** The Java client sends and reads replace keys and the settings for expiry. */
class ClientReplaceIT {
  @Test
  void settingsAndReceiptsComeBack() {
    QueueAddress queue = new QueueAddress(TestDomain.newDomain().domain(), "prices");
    QueuePolicy policy =
        QueuePolicy.builder()
            .defaultTtlSeconds(60L)
            .onExpiry(OnExpiry.PARK)
            .deadLetterQueue("dead")
            .expiryQueue("late")
            .maxReplaceDelaySeconds(5L)
            .lastValue(true)
            .maxMoves(6)
            .build();
    try (RestanteClient client =
        RestanteClient.builder()
            .endpoint(TestServer.baseUri().toString())
            .token(TestServer::adminToken)
            .build()) {
      client.queues().put(queue, policy);
      client.queues().enqueue(OutgoingMessage.of(queue, "old", "1").withReplaceKey("lamp"));

      assertThat(
              client
                  .queues()
                  .enqueue(OutgoingMessage.of(queue, "new", "2").withReplaceKey("lamp"))
                  .replaced())
          .containsExactly("old");
      assertThat(client.queues().put(queue, QueuePolicy.DEFAULT).policy()).isEqualTo(policy);
    }
  }
}

package io.restante.test.subqueue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.client.RestanteClient;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import io.restante.queue.QueuePolicy;
import io.restante.test.contract.OwnResources;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.TestServer;
import io.restante.test.queue.RestQueue;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Priorities, fairness keys and the two limits in the Java client. */
@ExtendWith(OwnResources.class)
record ClientSubqueuesIT(TestDomain domain, RestQueue queue) {
  @Test
  void workerGetsTheFieldsOfASend() {
    QueueAddress reports = new QueueAddress(queue.domain(), queue.name());
    List<String> handled = new CopyOnWriteArrayList<>();
    try (RestanteClient client =
        RestanteClient.builder()
            .endpoint(TestServer.baseUri().toString())
            .token(TestServer::adminToken)
            .build()) {
      QueuePolicy limited =
          QueuePolicy.DEFAULT.withMaxInFlightPerKey(5).withMaxLeasesPerSecond(200);
      assertThat(client.queues().put(reports, limited).policy()).isEqualTo(limited);
      assertThat(client.queues().put(reports, QueuePolicy.DEFAULT).policy()).isEqualTo(limited);
      assertThat(
              client
                  .queues()
                  .put(reports, limited.withMaxInFlightPerKey(0).withMaxLeasesPerSecond(0))
                  .policy())
          .isEqualTo(QueuePolicy.DEFAULT);
      client.queues().enqueue(OutgoingMessage.of(reports, "r-16", "{}"));
      client
          .queues()
          .enqueue(
              OutgoingMessage.of(reports, "r-17", "{}").withPriority(7).withFairnessKey("acme"));

      client
          .worker(reports)
          .concurrency(1)
          .handler(message -> handled.add(message.priority() + " " + message.fairnessKey()))
          .start();

      await().atMost(Duration.ofMinutes(1)).until(() -> handled.size() == 2);
    }
    assertThat(handled).containsExactly("7 acme", "4 null");
  }
}

package io.restante.test.client.example;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.client.RestanteClient;
import io.restante.client.json.JsonObject;
import io.restante.client.request.AtomicCommand;
import io.restante.client.request.PrincipalRequests;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import io.restante.queue.QueueState;
import io.restante.record.CollectionAddress;
import io.restante.record.RecordAddress;
import io.restante.record.WriteOptions;
import io.restante.test.contract.OwnResources;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.TestServer;
import io.restante.test.queue.RestQueue;
import io.restante.test.record.RestCollection;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the examples of the README's section on requests. */
@ExtendWith(OwnResources.class)
class RequestExamplesIT {
  @AutoClose
  private final RestanteClient client =
      RestanteClient.builder()
          .endpoint(TestServer.baseUri().toString())
          .token(TestServer::adminToken)
          .build();

  @Test
  void anApplicationGetsItsOwnToken() {
    PrincipalRequests principals = client.principals();
    JsonObject service = JsonObject.of("name", "order-service").with("kind", "APPLICATION");
    String id = principals.create(service).text("principalId");
    JsonObject orders = JsonObject.of("domain", "main").with("resource", "queues/orders");
    JsonObject send = orders.with("capability", "queue:enqueue");
    JsonObject receive = orders.with("capability", "queue:consume");
    principals.putGrants(id, 1, List.of(send, receive)); // a new principal has the epoch 1
    String token = principals.issueToken(id, JsonObject.EMPTY).text("token");

    assertThat(RestClient.as(token).get("/whoami").json().path("grants")).hasSize(2);
  }

  @Test
  void pausedQueuesAreResumed(RestQueue paused) {
    String domain = paused.domain();
    QueueAddress address = client.queues().pause(new QueueAddress(domain, paused.name())).address();

    for (QueueState queue : client.queues().list(domain).where("state", "PAUSED")) {
      client.queues().resume(queue.address());
    }

    assertThat(client.queues().find(address).orElseThrow().paused()).isFalse();
  }

  @Test
  void aCommandWithAKnownKeyHasOneEffect(RestQueue queue, RestCollection collection) {
    QueueAddress shipping = new QueueAddress(queue.domain(), queue.name());
    RecordAddress order =
        new RecordAddress(new CollectionAddress(queue.domain(), collection.name()), "order-17");

    AtomicCommand pay =
        AtomicCommand.create()
            .put(order, "{\"paid\":true}", WriteOptions.NONE)
            .enqueue(OutgoingMessage.of(shipping, "order-17", "{\"item\":\"lamp\"}"));
    JsonObject receipt = client.withIdempotencyKey("pay-17").commands().execute(pay);

    assertThat(client.withIdempotencyKey("pay-17").commands().execute(pay)).isEqualTo(receipt);
    assertThat(queue.state("order-17")).isEqualTo("READY");
  }
}

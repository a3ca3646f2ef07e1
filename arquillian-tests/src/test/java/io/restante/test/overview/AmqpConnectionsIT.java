package io.restante.test.overview;

import static io.restante.test.fixture.AmqpClient.CONNECTIONS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.contract.OwnResources;
import io.restante.test.fixture.AmqpClient;
import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.TestServer;
import io.restante.test.queue.RestQueue;
import io.restante.test.request.Refusals;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The routes that list and close the AMQP connections of a node. */
@ExtendWith(OwnResources.class)
record AmqpConnectionsIT(TestDomain domain, RestQueue queue) {
  @Test
  void listShowsWhoHoldsAMessage() {
    TestPrincipal consumer = domain.principalWith("queue:consume");
    queue.enqueue("held").expect(201);
    try (AmqpClient client = new AmqpClient(consumer.token())) {
      client.hold(queue);

      Reply list = domain.admin().get(CONNECTIONS).expect(200);
      assertThat(list.text("node")).isEqualTo(TestServer.process().node());
      assertThat(list.text("enabled")).isEqualTo("true");
      JsonNode listed = client.listed().orElseThrow();
      assertThat(listed.path("principalId").asText()).isEqualTo(consumer.id());
      assertThat(listed.path("address").asText()).isEqualTo("127.0.0.1");
      assertThat(listed.path("transport").asText()).isEqualTo("websocket");
      assertThat(listed.path("client").asText()).startsWith("QpidJMS ");
      assertThat(listed.path("linkCount").asInt()).isEqualTo(1);
      assertThat(listed.path("unsettled").asInt()).isEqualTo(1);
      assertThat(listed.at("/links/0/role").asText()).isEqualTo("RECEIVER");
      assertThat(listed.at("/links/0/address").asText()).isEqualTo(queue.path());
    }
  }

  @Test
  void onlyAnAdministratorClosesAConnectionWhichReleasesItsMessage() {
    TestPrincipal consumer = domain.principalWith("admin");
    queue.enqueue("held").expect(201);
    try (AmqpClient client = new AmqpClient(consumer.token())) {
      client.hold(queue);
      String id = client.id();
      String path = CONNECTIONS + "/" + id;
      RestClient admin = domain.admin();

      Refusals.require(consumer.client().get(CONNECTIONS), 403, "FORBIDDEN");
      Refusals.require(consumer.client().delete(path), 403, "FORBIDDEN");
      Refusals.require(admin.delete(CONNECTIONS + "/unknown"), 404, "NOT_FOUND");
      assertThat(queue.state("held")).isEqualTo("LEASED");

      admin.delete(path).expect(204);

      assertThat(queue.take().attempt()).isEqualTo(1);
      assertThat(client.listed()).isEmpty();
      await()
          .untilAsserted(
              () -> assertThat(client.failure()).contains("An administrator has closed"));
      assertThat(admin.get("/admin/audit?action=amqp.close").expect(200).json().path("records"))
          .filteredOn(record -> record.path("resource").asText().equals("amqp/connections/" + id))
          .extracting(record -> record.path("outcome").asText())
          .containsExactly("DONE");
    }
  }
}

package io.restante.test.queue;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.request.Refusals;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The content of a message, read without a lease. */
class PayloadIT {
  private final TestDomain domain = TestDomain.newDomain();
  private final RestQueue queue = RestQueue.in(domain, Map.of());

  @Test
  void readerSeesADeadLetterAndIsAudited() {
    queue
        .enqueue("m", Map.of("payload", List.of(1), "headers", Map.of("kind", "order")))
        .expect(201);
    queue.parkAll();
    String before = queue.inspect("m").text();
    TestPrincipal reader = domain.principalWith("queue:read");

    assertThat(queue.as(reader).payload("m").expect(200).text())
        .isEqualTo("{\"headers\":{\"kind\":\"order\"},\"payload\":[1]}");

    assertThat(queue.inspect("m").text()).isEqualTo(before);
    JsonNode audited = domain.audit("message.read").get(0);
    assertThat(audited.toString()).contains(reader.id(), queue.resource(), "message m");
    Refusals.require(
        queue
            .as(domain.principalWith("queue:inspect", "queue:consume", "deadletter:read"))
            .payload("m"),
        403,
        "FORBIDDEN");
  }

  @Test
  void finishedOrDamagedMessageHasNoContent() {
    queue.enqueueAll(List.of("finished", "damaged"));
    queue.result("ack", queue.take());
    QueueRows.change(queue, "UPDATE queue_body SET body = REVERSE(body) WHERE queue_id = %d");

    assertThat(queue.payload("finished").expect(404).text("detail")).contains("finished");
    Refusals.require(queue.payload("unknown"), 404, "NOT_FOUND");
    assertThat(queue.payload("damaged").code()).isEqualTo("STORAGE_DAMAGED");
    assertThat(domain.audit("message.read")).isEmpty();
    queue.delete(true).expect(204);
  }
}

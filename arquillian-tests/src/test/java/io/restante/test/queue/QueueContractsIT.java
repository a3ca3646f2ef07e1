package io.restante.test.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.contract.CountersContract;
import io.restante.test.contract.EncryptionContract;
import io.restante.test.contract.OwnResources;
import io.restante.test.contract.PrunedResource;
import io.restante.test.contract.PruningContract;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Reply;
import io.restante.test.harness.TestServer;
import io.restante.test.queue.RestQueue.Given;
import io.restante.test.request.Rows;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import org.junit.jupiter.api.extension.ExtendWith;

/** The contracts of all resources that store messages, for queues. */
@ExtendWith(OwnResources.class)
record QueueContractsIT(TestDomain domain)
    implements CountersContract, EncryptionContract, PruningContract {

  @Override
  public PrunedResource newResource() {
    return new QueueResource(RestQueue.in(domain, Map.of("maxAttempts", 1)));
  }

  @Override
  public PrunedResource newLastingResource() {
    return newResource();
  }

  private record QueueResource(RestQueue queue) implements PrunedResource {

    @Override
    public String kind() {
      return "queue";
    }

    @Override
    public String domain() {
      return queue.domain();
    }

    @Override
    public String name() {
      return queue.name();
    }

    @Override
    public Reply send(String messageId, String text) {
      return queue.enqueue(messageId, Map.of("payload", text));
    }

    /** Reads a message. Redrives it first if it was parked, as happens to damaged messages. */
    @Override
    public String read(String messageId) {
      if (queue.state(messageId).equals("DEAD_LETTERED")) {
        queue.act("redrive", messageId).expect(200);
      }
      List<Given> received = RestQueue.deliveries(queue.receive(Map.of("maxMessages", 10)));
      received.forEach(delivery -> queue.result("release", delivery));
      return received.stream()
          .filter(delivery -> delivery.messageId().equals(messageId))
          .map(delivery -> delivery.payload().asText())
          .findFirst()
          .orElseGet(() -> queue.inspect(messageId).text("reason"));
    }

    @Override
    public void acknowledge(String messageId) {
      Given received = queue.take();
      assertThat(received.messageId()).isEqualTo(messageId);
      assertThat(queue.result("ack", received)).isEqualTo("ACKED");
    }

    @Override
    public List<Supplier<Reply>> writes() {
      queue.enqueueAll(List.of("leased", "parked", "ready", "done"));
      List<Given> received = RestQueue.deliveries(queue.receive(Map.of("maxMessages", 4)));
      queue.result("nack", received.get(1));
      queue.result("release", received.get(2));
      queue.result("ack", received.get(3));
      return List.of(
          () -> queue.enqueue("new"),
          queue::receive,
          () -> queue.act("redrive", "parked"),
          () -> queue.put(Map.of()),
          () -> queue.caller().post(queue.path() + "/dead-letters/redrive", Map.of("max", 1)));
    }

    @Override
    public Reply writeAtRandom(Random random, String messageId, List<String> names) {
      return switch (random.nextInt(8)) {
        case 0, 1, 2 -> queue.enqueue(messageId, soon(random));
        case 3 -> sendToAll(names, messageId, soon(random));
        case 4 -> queue.enqueue("again");
        case 5 -> settleSome("ack");
        case 6 -> settleSome("nack");
        default -> queue.receive(Map.of("maxMessages", 1 + random.nextInt(5)));
      };
    }

    /**
     * Lets half of the messages expire after 90 s. The test may move the clock by a minute before
     * they arrive.
     */
    private static Map<String, String> soon(Random random) {
      return random.nextBoolean()
          ? Map.of("expiresAt", TestServer.now().plusSeconds(90).toString())
          : Map.of();
    }

    private Reply sendToAll(List<String> names, String messageId, Map<String, String> fields) {
      List<Map<String, Object>> items = new ArrayList<>();
      for (String name : names) {
        items.add(RestQueue.message(messageId, fields));
        items.get(items.size() - 1).put("queue", name);
      }
      return queue.caller().post("/domains/" + domain() + "/messages", Map.of("items", items));
    }

    private Reply settleSome(String how) {
      Reply received = queue.receive(Map.of("maxMessages", 5));
      List<Given> deliveries = RestQueue.deliveries(received);
      return deliveries.isEmpty() ? received : queue.settle(how, deliveries.toArray(Given[]::new));
    }

    @Override
    public void requireRightCounters() {
      QueueBooks.requireRight(queue);
      assertThat(
              Rows.count(
                  "SELECT COUNT(*) FROM queue_timer t JOIN queue q ON q.id = t.queue_id"
                      + " WHERE q.name = ? AND t.due_at <= ?",
                  name(),
                  LocalDateTime.ofInstant(TestServer.now(), ZoneOffset.UTC)))
          .as("due timers")
          .isZero();
    }

    @Override
    public List<String> contradictions() {
      return List.of(
          "UPDATE queue_counter SET stored_messages = 9 WHERE queue_id = %d",
          "UPDATE queue_counter SET stored_bytes = 1 WHERE queue_id = %d",
          "UPDATE queue_counter SET in_flight_messages = 0 WHERE queue_id = %d",
          "UPDATE queue_counter SET dead_letter_bytes = 0 WHERE queue_id = %d",
          "UPDATE queue_counter SET next_sequence = 2 WHERE queue_id = %d",
          "UPDATE queue_counter SET next_fence = 1 WHERE queue_id = %d",
          "UPDATE queue_counter SET first_timer = NULL WHERE queue_id = %d",
          "UPDATE queue_counter SET first_ready = 99 WHERE queue_id = %d",
          "UPDATE queue_counter SET next_unread = 1 WHERE queue_id = %d",
          "UPDATE queue_message SET state = 3 WHERE state = 2 AND queue_id = %d",
          "DELETE FROM queue_place WHERE state = 1 AND queue_id = %d",
          "UPDATE queue_place SET place = 99 WHERE state = 4 AND queue_id = %d",
          "DELETE FROM queue_timer WHERE queue_id = %d",
          "INSERT INTO queue_body SELECT queue_id, 99, 1, 'left' FROM queue_body"
              + " WHERE sequence = 1 AND queue_id = %d");
    }

    @Override
    public String bodies() {
      return "queue_body";
    }

    @Override
    public String pruner() {
      return "apply due transitions of messages";
    }
  }
}

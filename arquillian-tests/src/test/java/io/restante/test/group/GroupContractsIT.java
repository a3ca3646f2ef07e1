package io.restante.test.group;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.contract.CountersContract;
import io.restante.test.contract.EncryptionContract;
import io.restante.test.contract.OwnResources;
import io.restante.test.contract.ResourceRows;
import io.restante.test.contract.ResourceUnderTest;
import io.restante.test.fixture.TestDomain;
import io.restante.test.group.RestGroup.Delivery;
import io.restante.test.harness.Reply;
import io.restante.test.harness.TestServer;
import io.restante.test.request.Rows;
import io.restante.test.topic.RestTopic;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.extension.ExtendWith;

/** The contracts of all resources that store messages, for groups. Their topics have the bodies. */
@ExtendWith(OwnResources.class)
record GroupContractsIT(TestDomain domain) implements CountersContract, EncryptionContract {

  private static final int ATTEMPTS = 2;

  @Override
  public ResourceUnderTest newResource() {
    RestTopic topic = RestTopic.in(domain, Map.of());
    return new GroupResource(RestGroup.of(topic, Map.of("maxAttempts", ATTEMPTS)));
  }

  private record GroupResource(RestGroup group) implements ResourceUnderTest {

    @Override
    public String kind() {
      return "group";
    }

    @Override
    public String domain() {
      return group.topic().domain();
    }

    @Override
    public String name() {
      return group.topic().name() + "/groups/" + group.name();
    }

    @Override
    public Map<String, String> address() {
      return Map.of("domain", domain(), "topic", group.topic().name(), "group", group.name());
    }

    @Override
    public String pattern() {
      return group.topic().name();
    }

    @Override
    public ResourceRows rows() {
      return new ResourceRows(
          "topic_group",
          "group_id",
          Rows.count("SELECT id FROM topic_group WHERE topic_id = ?", bodyOwner().key()));
    }

    @Override
    public ResourceRows bodyOwner() {
      return ResourceRows.of("topic", domain(), group.topic().name());
    }

    @Override
    public Reply send(String messageId, String text) {
      return group.topic().publish(messageId, Map.of("payload", text));
    }

    /** Reads an event. Redrives it first if it was parked, as happens to damaged events. */
    @Override
    public String read(String messageId) {
      JsonNode parked = find("deadLetters", group.deadLetters(""), messageId);
      if (!parked.isMissingNode()) {
        group.redrive(Map.of("positions", List.of(parked.path("position")))).expect(200);
      }
      Reply received = group.receive(Map.of("maxEvents", 10));
      RestGroup.deliveries(received).forEach(delivery -> group.result("release", delivery));
      JsonNode delivery = find("deliveries", received, messageId);
      return delivery.isMissingNode()
          ? find("deadLetters", group.deadLetters(""), messageId).path("reason").asText()
          : delivery.path("payload").asText();
    }

    /** Returns the event with this id in a list of the answer, or a missing node. */
    private static JsonNode find(String list, Reply reply, String eventId) {
      JsonNode json = reply.expect(200).json();
      return StreamSupport.stream(json.path(list).spliterator(), false)
          .filter(event -> event.path("eventId").asText().equals(eventId))
          .findFirst()
          .orElse(json.path("none"));
    }

    @Override
    public List<Supplier<Reply>> writes() {
      group.put(Map.of("maxAttempts", 1)).expect(200);
      group.publish("leased", "parked", "ready", "done", "new");
      List<Delivery> leased = group.lease(4);
      group.result("nack", leased.get(1));
      group.result("release", leased.get(2));
      group.result("ack", leased.get(3));
      return List.of(
          () -> group.receive(Map.of()),
          () -> group.redrive(Map.of("positions", List.of(2))),
          () -> group.put(Map.of("maxWindow", 7)),
          () -> group.seek("END"));
    }

    @Override
    public Reply writeAtRandom(Random random, String messageId, List<String> names) {
      return switch (random.nextInt(12)) {
        case 0, 1, 2, 3 -> send(messageId, "text");
        case 4, 5 -> settleSome("ack");
        case 6, 7 -> settleSome("nack");
        case 8 -> settleSome("release");
        case 9 -> group.redrive(Map.of("reason", "ATTEMPTS_EXHAUSTED", "max", 3));
        case 10 -> random.nextInt(5) == 0 ? group.seek("BEGINNING") : group.resume();
        default -> group.receive(Map.of("maxEvents", 1 + random.nextInt(5)));
      };
    }

    private Reply settleSome(String how) {
      Reply received = group.receive(Map.of("maxEvents", 5));
      if (received.status() != 200 || RestGroup.deliveries(received).isEmpty()) {
        return received;
      }
      return group.settle(how, RestGroup.deliveries(received).toArray(Delivery[]::new));
    }

    @Override
    public void requireRightCounters() {
      long key = rows().key();
      String deliveries = "SELECT COALESCE(SUM(events), 0) FROM topic_delivery WHERE group_id = ?";
      String deadLetters = "SELECT COUNT(*) FROM topic_dead_letter WHERE group_id = ?";
      assertThat(group.counter("unfinished")).isEqualTo(Rows.count(deliveries, key));
      assertThat(group.counter("deadLetters"))
          .isBetween(
              Rows.count(deadLetters + " AND NOT redriven", key), Rows.count(deadLetters, key));
      assertThat(
              Rows.count(
                  deliveries + " AND attempts >= ? AND due_at <= ?",
                  key,
                  ATTEMPTS,
                  LocalDateTime.ofInstant(TestServer.now(), ZoneOffset.UTC)))
          .as("expired leases without further attempts")
          .isZero();
    }

    @Override
    public List<String> contradictions() {
      return List.of(
          "UPDATE topic_progress SET unfinished = unfinished + 1 WHERE group_id = %d",
          "UPDATE topic_progress SET dead_letters = dead_letters + 1 WHERE group_id = %d",
          "UPDATE topic_progress SET checkpoint = issued WHERE group_id = %d",
          "UPDATE topic_progress SET next_fence = 1 WHERE group_id = %d",
          "DELETE FROM topic_delivery WHERE group_id = %d");
    }

    @Override
    public String bodies() {
      return "topic_body";
    }

    @Override
    public String sequence() {
      return "position";
    }
  }
}

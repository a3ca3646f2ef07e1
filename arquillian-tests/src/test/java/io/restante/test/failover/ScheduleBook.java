package io.restante.test.failover;

import static io.restante.test.failover.Book.decided;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.durability.Retries;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.topic.RestTopic;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

/** A schedule publishes each second. Its topic must have each second once, in order. */
final class ScheduleBook implements Book {

  private final RestTopic ticks;

  ScheduleBook(TestDomain domain) {
    ticks = RestTopic.in(domain, Map.of());
    Map<String, ?> send = Map.of("topic", ticks.name(), "type", "tick", "payload", 1);
    domain
        .admin()
        .put(
            "/domains/%s/schedules/tick".formatted(domain.domain()),
            Map.of("every", "PT1S", "graceSeconds", 3_600, "send", send))
        .expect(201);
  }

  /** Waits for the next occurrence. */
  @Override
  public void step(RestClient node) {
    RestTopic topic = ticks.as(node);
    long last = lastPosition(decided(topic::get).expect(200));
    Retries.until(topic::get, reply -> Retries.isDecided(reply) && lastPosition(reply) > last);
  }

  private static long lastPosition(Reply topic) {
    return topic.json().path("lastPosition").asLong();
  }

  @Override
  public void verify() {
    List<Long> seconds =
        ticks.readAll(1_000).stream()
            .map(event -> event.path("eventId").asText().substring("tick@".length()))
            .map(dueAt -> Instant.parse(dueAt).getEpochSecond())
            .toList();
    long first = seconds.get(0);
    assertThat(seconds).isEqualTo(LongStream.range(first, first + seconds.size()).boxed().toList());
  }
}

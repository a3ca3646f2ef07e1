package io.restante.test.schedule.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.RestClient;
import io.restante.test.queue.RestQueue;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A schedule that sends to a queue in equal periods. It skips no occurrence, however late it is.
 */
record SteadySchedule(RestQueue queue, String name, Instant first, Duration period) {
  /** Less than the five minutes by which a test sets the clock back. */
  private static final Duration LIMIT = Duration.ofMinutes(2);

  static SteadySchedule create(RestQueue queue, Duration period, Map<String, String> plan) {
    String name = TestDomain.unique("steady");
    Map<String, Object> body = new HashMap<>(plan);
    body.put("graceSeconds", 86_400);
    body.put("send", Map.of("queue", queue.name(), "payload", "tick"));
    JsonNode created = queue.caller().put(path(queue, name), body).expect(201).json();
    return new SteadySchedule(
        queue, name, Instant.parse(created.at("/next/0/dueAt").asText()), period);
  }

  /** Returns the same schedule, with requests to another node. */
  SteadySchedule via(RestClient node) {
    return new SteadySchedule(queue.as(node), name, first, period);
  }

  /** Waits for the message of the last occurrence up to this time. */
  void awaitSent(Instant time) {
    Instant last = first.plus(period.multipliedBy(Duration.between(first, time).dividedBy(period)));
    await()
        .pollDelay(Duration.ZERO)
        .atMost(LIMIT)
        .until(() -> queue.inspect(name + "@" + last).status() == 200);
  }

  /**
   * Asserts that each occurrence up to this time is once in the history, is in the queue, and was
   * not early.
   */
  void assertSentOnceUntil(Instant time) {
    awaitSent(time);
    List<Instant> sent = new ArrayList<>();
    for (JsonNode entry : history()) {
      Instant dueAt = Instant.parse(entry.path("dueAt").asText());
      assertThat(entry.path("outcome").asText()).as("%s", entry).isEqualTo("SENT");
      assertThat(entry.path("messageState").asText()).as("%s", entry).isEqualTo("READY");
      assertThat(Instant.parse(entry.path("decidedAt").asText())).isAfterOrEqualTo(dueAt);
      sent.add(0, dueAt);
    }
    assertThat(sent)
        .as(name)
        .startsWith(
            Stream.iterate(first, next -> !next.isAfter(time), next -> next.plus(period))
                .toArray(Instant[]::new));
  }

  void delete() {
    queue.caller().delete(path(queue, name)).expect(204);
  }

  private List<JsonNode> history() {
    List<JsonNode> entries = new ArrayList<>();
    String cursor = "";
    JsonNode page;
    do {
      page =
          queue
              .caller()
              .get(path(queue, name) + "/occurrences?limit=100" + cursor)
              .expect(200)
              .json();
      page.path("occurrences").forEach(entries::add);
      cursor = "&cursor=" + page.path("nextCursor").asText();
    } while (page.path("hasMore").asBoolean());
    return entries;
  }

  private static String path(RestQueue queue, String name) {
    return "/domains/" + queue.domain() + "/schedules/" + name;
  }
}

package io.restante.test.client.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.client.outbox.Outbox;
import io.restante.client.outbox.OutboxState;
import io.restante.test.topic.RestTopic;
import java.time.Duration;
import java.util.List;
import org.awaitility.core.ConditionFactory;

/** Waits for outboxes, and reads their results at the server. */
final class Outboxes {
  private Outboxes() {}

  static ConditionFactory eventually() {
    return await()
        .dontCatchUncaughtExceptions()
        .atMost(Duration.ofMinutes(2))
        .pollInterval(Duration.ofMillis(20));
  }

  static void awaitCount(Outbox outbox, OutboxState state, long count) {
    eventually()
        .untilAsserted(() -> assertThat(outbox.count(state)).as("%s", state).isEqualTo(count));
  }

  static void awaitTransfers(Outbox outbox) {
    awaitCount(outbox, OutboxState.PENDING, 0);
  }

  static List<String> eventIds(RestTopic topic) {
    return topic.readAll(100).stream().map(event -> event.get("eventId").asText()).toList();
  }
}

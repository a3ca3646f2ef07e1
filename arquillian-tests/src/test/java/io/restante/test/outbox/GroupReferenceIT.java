package io.restante.test.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.contract.OwnResources;
import io.restante.test.group.RestGroup;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The dead letters of groups, which administrators see and redrive in the management console. */
@ExtendWith(OwnResources.class)
record GroupReferenceIT(RestGroup group) {

  private static final Duration LIMIT = Duration.ofSeconds(30);
  private static final BrokerQueue DEAD_LETTERS = new BrokerQueue("restante.dlq.group");

  @Test
  void onlyTheReferenceToTheLastFailureRedrivesTheEvent() {
    // Artemis lists only the first 200 messages, and other tests leave more.
    DEAD_LETTERS.remove("kind = 'group'");
    group.put(Map.of("maxAttempts", 1)).expect(200);
    group.publish("e1");
    group.result("nack", group.take(), Map.of("reason", "FIRST"));
    group.redrive(Map.of("max", 1)).expect(200);
    group.result("nack", group.take(), Map.of("reason", "SECOND"));
    String both = "resource = '%s' AND messageId = 'e1'".formatted(group.resource());
    await().atMost(LIMIT).until(() -> DEAD_LETTERS.list(both).size() == 2);

    DEAD_LETTERS.move(both + " AND reason = 'FIRST'", "restante.redrive");
    await().atMost(LIMIT).untilAsserted(() -> assertThat(outcomes()).containsExactly("STALE"));
    assertThat(group.lease(1)).isEmpty();

    DEAD_LETTERS.move(both + " AND reason = 'SECOND'", "restante.redrive");
    assertThat(group.take(Map.of("waitSeconds", 20)).eventId()).isEqualTo("e1");
  }

  private List<String> outcomes() {
    return group
        .caller()
        .get("/admin/audit?action=dead-letter.redrive&domain=" + group.topic().domain())
        .expect(200)
        .json()
        .findValuesAsText("outcome");
  }
}

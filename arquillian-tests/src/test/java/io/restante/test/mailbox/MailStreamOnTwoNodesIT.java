package io.restante.test.mailbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.LiveSettings;
import io.restante.test.harness.OnTwoNodes;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.ServerLog;
import io.restante.test.harness.TwoNodes;
import io.restante.test.webhook.EventStream;
import java.net.URI;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Streams on the second node, while the first one writes. */
@OnTwoNodes
class MailStreamOnTwoNodesIT {
  private static final Duration LIMIT = Duration.ofMinutes(1);

  private final OwnServer nodes = TwoNodes.running();
  private final RestMailbox mailbox = TestDomain.newDomain(nodes.admin(0)).mailbox();

  @Test
  void damagedEnvelopeEndsAStreamAndItsReleaseRestartsOne() {
    mailbox.submitAll(List.of(mailbox.name(), "m2"));
    reverseBodyIn("envelope");
    try (EventStream stream = open()) {
      assertThat(stream.awaitReason()).isEqualTo("FAILED");
      assertThat(stream.values("data")).last().asString().contains("STORAGE_DAMAGED");
    }
    mailbox.quarantine(1).expect(200);
    reverseBodyIn("quarantined_envelope");

    try (EventStream stream = open()) {
      stream.awaitEnvelopes(List.of("m2"));

      mailbox.release(1).expect(204);

      stream.awaitEnvelopes(List.of(mailbox.name(), "m2"));
    }
  }

  /** A stream that reads or checks its token during the outage ends instead. */
  @Test
  void streamDoesNotKeepItsPositionAcrossACrashOfTheDatabase() {
    try (EventStream stream = open()) {
      mailbox.submit("m1").expect(201);
      stream.awaitEnvelopes(List.of("m1"));
      await().during(Duration.ofSeconds(2)).atMost(LIMIT).until(stream::isOpen);
      int before = stream.values("event").size();

      nodes.database().kill();
      nodes.startMissing();

      await().atMost(LIMIT).until(() -> stream.values("event").size() > before);
      if (stream.values("event").contains("end")) {
        assertThat(stream.awaitReason()).isEqualTo("FAILED");
      } else {
        stream.awaitEnvelopes(List.of("m1"));
      }
    }
  }

  @Test
  void listenersFollowTheSettingAndTheStartWarnsIfStreamsExceedThem() {
    try (LiveSettings settings = nodes.settings(1)) {
      settings.set("restante.max-connections", "9000").set("restante.stream.maximum", "9500");
      ServerLog log = ServerLog.fromNow(nodes, 1);

      try (EventStream stream = open()) {
        nodes.node(1).stop();
        assertThat(stream.awaitReason()).isEqualTo("STOPPING");
      } finally {
        nodes.startMissing();
      }

      assertThat(log.lines())
          .anyMatch(line -> line.contains("is 9500, but a listener has max-connections 9000."));
    }
  }

  /** Damages the first envelope, or repairs it again. */
  private void reverseBodyIn(String table) {
    nodes.executeBesideTheNodes(
        "UPDATE %s SET body = REVERSE(body) WHERE message_id = '%s'"
            .formatted(table, mailbox.name()));
  }

  private EventStream open() {
    URI uri = URI.create(nodes.baseUri(1) + mailbox.path() + "/events?content=true");
    return EventStream.open(HttpRequest.newBuilder(uri), nodes.adminToken());
  }
}

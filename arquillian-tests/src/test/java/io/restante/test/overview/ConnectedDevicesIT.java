package io.restante.test.overview;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.TestServer;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.request.Rows;
import io.restante.test.start.Timers;
import io.restante.test.webhook.EventStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The overview counts the mailboxes whose receivers wait. */
@Tag("slow")
class ConnectedDevicesIT {
  private final TestDomain domain = TestDomain.newDomain();

  @Test
  void mailboxWithStreamsOrALongPollCountsOnceInItsDomain() {
    RestMailbox streaming = domain.mailbox();
    RestMailbox polling = domain.mailbox();
    assertThat(connected(domain.admin()).asInt(-1)).isZero();

    try (EventStream first = stream(streaming);
        EventStream second = stream(streaming);
        EventStream foreign = stream(TestDomain.newDomain().mailbox())) {
      assertThat(List.of(first, second, foreign)).allMatch(stream -> stream.status() == 200);
      CompletableFuture<Reply> poll =
          CompletableFuture.supplyAsync(() -> polling.pull("waitSeconds=25"));
      awaitConnected(2);

      polling.submit("m1").expect(201);
      poll.join().expect(200);
      awaitConnected(1);
      RestClient ofOne =
          domain.principal(domain.grant("mailbox:manage", streaming.resource())).client();
      assertThat(connected(ofOne).isMissingNode()).isTrue();
      Timers.trigger("report the consumers of this node");
      assertThat(Rows.texts("SELECT consumers FROM node WHERE consumers IS NOT NULL").toString())
          .contains(domain.domain())
          .doesNotContain(streaming.name());
    }
  }

  private static EventStream stream(RestMailbox mailbox) {
    return EventStream.open(TestServer.baseUri(), mailbox.path(), TestServer.adminToken());
  }

  private void awaitConnected(int wanted) {
    await()
        .atMost(Duration.ofSeconds(20))
        .until(() -> connected(domain.admin()).asInt(), count -> count == wanted);
  }

  private JsonNode connected(RestClient caller) {
    return caller
        .get("/domains/" + domain.domain() + "/overview")
        .expect(200)
        .json()
        .at("/totals/connectedDevices");
  }
}

package io.restante.test.start;

import static io.restante.test.harness.Management.operation;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.fixture.TestDomain;
import io.restante.test.group.RestGroup;
import io.restante.test.harness.MachineSpeed;
import io.restante.test.harness.Reply;
import io.restante.test.harness.TestServer;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import io.restante.test.topic.RestTopic;
import io.restante.test.webhook.EventStream;
import java.net.URI;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jboss.dmr.ModelNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A suspension, with which each graceful stop begins, ends all kinds of waits. */
@Tag("slow")
class SuspendedWaitsIT {
  private static final Map<String, ?> WAIT = Map.of("waitSeconds", 25);

  @ParameterizedTest
  @ValueSource(ints = {0, 30})
  void waitsEndWithinTwoSeconds(int suspendTimeout) throws Exception {
    Duration limit = MachineSpeed.scale(Duration.ofSeconds(2));
    TestDomain domain = TestDomain.newDomain();
    RestMailbox mailbox = domain.mailbox();
    RestTopic topic = RestTopic.in(domain, Map.of());
    RestQueue queue = RestQueue.in(domain, Map.of());
    Map<String, CompletableFuture<Reply>> polls =
        Map.of(
            "queue", queue.receiveAsync(WAIT),
            "selector", queue.receiveAsync(Map.of("waitSeconds", 25, "selector", "color = 'red'")),
            "group", RestGroup.of(topic, Map.of()).receiveAsync(WAIT),
            "filter",
                RestGroup.of(topic, Map.of("filter", Map.of("selector", "color = 'red'")))
                    .receiveAsync(WAIT),
            "topic", topic.readAsync("waitSeconds=25"),
            "mailbox",
                domain
                    .admin()
                    .sendAsync("GET", mailbox.path() + "/envelopes?waitSeconds=25", null));
    try (EventStream mail = stream(mailbox.path() + "/events");
        EventStream events = stream(topic.path() + "/stream")) {
      Callable<List<String>> waiting =
          () -> {
            List<String> open = new ArrayList<>(polls.keySet());
            open.removeIf(kind -> polls.get(kind).isDone());
            Stream.of(mail, events)
                .filter(EventStream::isOpen)
                .forEach(each -> open.add(each.response().uri().getPath()));
            return open;
          };
      await().during(Duration.ofSeconds(2)).until(waiting, open -> open.size() == 8);

      ModelNode suspend = operation("suspend");
      suspend.get("suspend-timeout").set(suspendTimeout);
      CompletableFuture<?> suspension =
          CompletableFuture.runAsync(() -> TestServer.management().execute(suspend));
      try {
        await().atMost(limit).untilAsserted(() -> assertThat(waiting.call()).isEmpty());
        polls.values().forEach(poll -> poll.join().expect(200));
      } finally {
        suspension.get(1, TimeUnit.MINUTES);
        TestServer.management().execute(operation("resume"));
      }
    }

    CompletableFuture<Reply> resumed = queue.receiveAsync(WAIT);
    await().during(Duration.ofSeconds(1)).until(() -> !resumed.isDone());
    queue.enqueue("m1").expect(201);
    assertThat(RestQueue.deliveries(resumed.get(1, TimeUnit.MINUTES))).hasSize(1);
  }

  private static EventStream stream(String path) {
    return EventStream.open(
        HttpRequest.newBuilder(URI.create(TestServer.baseUri() + path)), TestServer.adminToken());
  }
}

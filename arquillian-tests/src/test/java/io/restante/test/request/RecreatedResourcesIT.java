package io.restante.test.request;

import static io.restante.test.request.OutdatedEntries.outdated;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.fixture.TestDomain;
import io.restante.test.group.RestGroup;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.TestServer;
import io.restante.test.idempotency.Replays;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import io.restante.test.record.RestCollection;
import io.restante.test.topic.RestTopic;
import io.restante.test.webhook.EventStream;
import java.net.URI;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Requests and streams find a resource whose name the node still caches for a deleted one. */
@Tag("slow")
class RecreatedResourcesIT {
  private final TestDomain domain = TestDomain.newDomain();
  private final RestClient admin = domain.admin();
  private final String base = "/domains/" + domain.domain();

  @Test
  void mailboxIsFound() {
    RestMailbox mailbox = domain.mailbox();
    String sender = admin.get("/whoami").text("principalId");

    outdated(mailbox).submit("m1").expect(201);
    mailbox.submitAll(List.of("m2", "m3"));
    assertThat(outdated(mailbox).count()).isEqualTo(3);
    String next =
        "cursor=" + outdated(mailbox).pull("limit=1&waitSeconds=1").expect(200).text("nextCursor");
    assertThat(RestMailbox.ids(outdated(mailbox).pull(next))).containsExactly("m2", "m3");
    assertThat(outdated(mailbox).acknowledge(sender, "m1")).containsExactly("COMMITTED");
    outdated(mailbox).discard(sender, "m2", "OTHER").expect(200);
    assertThat(RestMailbox.ids(outdated(mailbox).drain(5))).containsExactly("m3");
  }

  @Test
  void acknowledgementsReachTheNewMailbox() {
    RestMailbox held = domain.mailbox(Map.of("acknowledgements", "FINALIZED"));
    RestMailbox home = domain.mailbox();
    Map<String, String> fields = Map.of("mailbox", held.name(), "acknowledgeTo", home.name());

    outdated(home);
    held.submit("alone", new byte[1], Map.of("acknowledgeTo", home.name())).expect(201);
    outdated(home);
    Map<String, Object> member = RestMailbox.envelope("member", new byte[1], fields);
    admin.post(base + "/commands", Map.of("envelopes", List.of(member))).expect(200);
    held.drain(2).expect(200);

    await()
        .atMost(Duration.ofSeconds(30))
        .untilAsserted(
            () -> assertThat(home.pendingIds()).containsExactlyInAnyOrder("alone", "member"));
  }

  @Test
  void streamsAreOpened() {
    RestMailbox mailbox = domain.mailbox();
    mailbox.submit("m").expect(201);
    try (EventStream stream = open(outdated(mailbox).path() + "/events")) {
      stream.awaitMails(1);
    }
    try (EventStream stream = open(outdated(mailbox).path() + "/events?content=true")) {
      stream.awaitEnvelopes(List.of("m"));
    }
    RestTopic topic = RestTopic.in(domain, Map.of());
    try (EventStream stream = open(outdated(topic).path() + "/stream")) {
      topic.publish("e").expect(201);
      assertThat(stream.awaitId(1).values("data")).hasSize(1);
    }
  }

  @Test
  void queueIsFound() {
    RestQueue queue = RestQueue.in(domain, Map.of());

    outdated(queue).enqueue("m", Map.of("headers", Map.of("a", "b"))).expect(201);
    assertThat(queue.result("release", outdated(queue).take())).isEqualTo("READY");
    assertThat(queue.result("release", outdated(queue).take(Map.of("waitSeconds", 5))))
        .isEqualTo("READY");
    RestQueue.Given selected = outdated(queue).take(Map.of("selector", "a = 'b'"));
    assertThat(outdated(queue).result("ack", selected)).isEqualTo("ACKED");
  }

  @Test
  void deadLettersAreRedriven() {
    RestQueue queue = RestQueue.in(domain, Map.of());
    RestQueue target = RestQueue.in(domain, Map.of());
    queue.enqueueAll(List.of("m1", "m2", "m3"));
    queue.parkAll();

    outdated(queue).act("redrive", "m1").expect(200);
    admin
        .post(
            outdated(queue).path() + "/messages/m2/redrive",
            queue.withVersion("m2", Map.of("to", outdated(target).name())))
        .expect(200);
    queue.awaitRedrive(outdated(queue).startRedrive(Map.of("max", 5)).expect(202).text("jobId"));

    assertThat(queue.drain()).containsExactly("m1", "m3");
    assertThat(target.drain()).containsExactly("m2");
  }

  @Test
  void topicIsFound() {
    RestTopic topic = RestTopic.withLatest(domain, "k");

    outdated(topic).publish("e2").expect(201);
    String next = "cursor=" + outdated(topic).read("").expect(200).text("nextCursor");
    topic.publish("e3").expect(201);
    assertThat(RestTopic.ids(outdated(topic).read(next))).containsExactly("e3");
    assertThat(outdated(topic).read(2).expect(200).text("eventId")).isEqualTo("e2");
    assertThat(RestTopic.ids(outdated(topic).latest(""))).containsExactly("latest");
  }

  @Test
  void groupIsFoundWithTheProtectionOfItsTopic() {
    RestTopic topic = RestTopic.in(domain, Map.of());
    RestGroup group = RestGroup.of(topic, Map.of());
    group.publish("e1");

    RestGroup.Delivery first = outdated(group).take();
    assertThat(outdated(group).result("ack", first)).isEqualTo("ACKED");

    topic.publish("e2", Map.of("payload", Map.of("card", "secret"))).expect(201);
    topic.put(Map.of("protected", Map.of("fields", List.of("/card")))).expect(200);
    outdated(topic);
    assertThat(group.receive(Map.of()).expect(200).text()).contains("e2").doesNotContain("secret");
  }

  @Test
  void collectionIsFound() {
    RestCollection collection = RestCollection.in(domain, Map.of());

    outdated(collection).write("k", 1).expect(201);
    outdated(collection).read("k").expect(200);
    assertThat(RestCollection.keysOf(outdated(collection).list(""))).containsExactly("k");
  }

  @Test
  void batchStoresEachItemOnceAndKeepsItsAnswer() {
    RestMailbox known = domain.mailbox();
    RestMailbox recreated = outdated(domain.mailbox());
    List<?> items =
        List.of(envelope(known, "m1"), envelope(recreated, "m1"), envelope(recreated, "m2"));
    Map<String, ?> batch = Map.of("items", items, "ordered", true);
    RestClient keyed = admin.withKey(TestDomain.unique("key"));

    Reply first = keyed.post(base + "/envelopes", batch);

    assertThat(RestTopic.statuses(first)).containsExactly(201, 201, 201);
    Reply retry = keyed.post(base + "/envelopes", batch);
    assertThat(retry.header(Replays.REPLAYED)).hasValue("true");
    assertThat(retry.json()).isEqualTo(first.json());
    assertThat(recreated.pendingIds()).containsExactly("m1", "m2");
  }

  @Test
  void resourceThatStaysDeletedRefusesOnlyItsOwnItems() {
    RestMailbox known = domain.mailbox();
    RestMailbox deleted = outdated(domain.mailbox());
    Rows.change(
        "DELETE FROM mailbox WHERE id = ?",
        Rows.mailbox(domain.domain(), deleted.name()).get("id"));

    Reply reply =
        admin.post(
            base + "/envelopes",
            Map.of("items", List.of(envelope(known, "m"), envelope(deleted, "m"))));

    assertThat(RestTopic.statuses(reply)).containsExactly(201, 404);
    assertThat(known.pendingIds()).containsExactly("m");
  }

  @Test
  void atomicCommandFindsAllItsResources() {
    RestMailbox mailbox = outdated(domain.mailbox());
    RestQueue queue = outdated(RestQueue.in(domain, Map.of()));
    RestTopic topic = outdated(RestTopic.in(domain, Map.of()));
    RestCollection collection = outdated(RestCollection.in(domain, Map.of()));

    admin
        .post(
            base + "/commands",
            Map.of(
                "envelopes", List.of(envelope(mailbox, "m")),
                "messages", List.of(RestQueue.message("m", Map.of("queue", queue.name()))),
                "events", List.of(topic.item("e", Map.of())),
                "records",
                    List.of(Map.of("collection", collection.name(), "key", "k", "value", 1))))
        .expect(200);

    assertThat(mailbox.pendingIds()).containsExactly("m");
    assertThat(queue.drain()).containsExactly("m");
  }

  @Test
  void sagaFindsTheTargetsOfItsItems() {
    RestMailbox mailbox = outdated(domain.mailbox());
    RestQueue queue = outdated(RestQueue.in(domain, Map.of()));
    RestTopic topic = outdated(RestTopic.in(domain, Map.of()));
    List<?> steps =
        List.of(
            Map.of("step", "a", "undo", Map.of("mailbox", mailbox.name(), "body", "AA")),
            Map.of("step", "b", "undo", Map.of("queue", queue.name(), "payload", 1)),
            Map.of("step", "c", "undo", Map.of("topic", topic.name(), "type", "t", "payload", 1)));

    admin
        .with("If-None-Match", "*")
        .put(base + "/sagas/s", Map.of("data", 1, "steps", steps))
        .expect(201);
    outdated(queue);
    admin.with("If-Match", "\"1\"").post(base + "/sagas/s/cancel", Map.of()).expect(200);

    assertThat(queue.drain()).hasSize(1);
  }

  private static Map<String, Object> envelope(RestMailbox to, String id) {
    return RestMailbox.envelope(id, new byte[1], Map.of("mailbox", to.name()));
  }

  private static EventStream open(String path) {
    EventStream stream =
        EventStream.open(
            HttpRequest.newBuilder(URI.create(TestServer.baseUri() + path)),
            TestServer.adminToken());
    assertThat(stream.status()).isEqualTo(200);
    return stream;
  }
}

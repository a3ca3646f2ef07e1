package io.restante.test.mailbox;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.encryption.StoredBodies;
import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.Reply;
import io.restante.test.queue.RestQueue;
import io.restante.test.request.Refusals;
import io.restante.test.request.Rows;
import io.restante.test.route.QueueCalls;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The forward from a mailbox to a queue. */
class MailboxForwardIT {
  private static final Duration LIMIT = Duration.ofSeconds(30);
  private static final Map<String, ?> KEPT =
      Map.of("retention", "UNTIL_FINALIZED", "acknowledgements", "OUTCOME");

  private final TestDomain domain = TestDomain.newDomain();
  private final RestMailbox mailbox = domain.mailbox(KEPT);
  private final String path = mailbox.path() + "/forward";
  private final TestPrincipal ann = domain.sender();
  private final TestPrincipal bob = domain.sender();

  @AfterAll
  static void deleteForwards() {
    QueueCalls.deleteForwards();
  }

  private RestQueue forwardTo(Map<String, ?> policy) {
    RestQueue queue = RestQueue.in(domain, policy);
    domain.admin().put(path, Map.of("queue", queue.name())).expect(201);
    return queue;
  }

  /** Receives and acknowledges a number of messages. */
  private static List<JsonNode> take(RestQueue queue, int count) {
    List<JsonNode> taken = new ArrayList<>();
    await()
        .atMost(LIMIT)
        .pollInterval(Duration.ofMillis(1))
        .pollInSameThread()
        .until(
            () -> {
              Reply page = queue.receive(Map.of("waitSeconds", 1, "maxMessages", 100)).expect(200);
              page.json().path("deliveries").forEach(taken::add);
              List<String> tokens = page.json().path("deliveries").findValuesAsText("token");
              if (!tokens.isEmpty()) {
                queue.settle("ack", tokens, Map.of()).expect(200);
              }
              return taken.size() >= count;
            });
    return taken;
  }

  private static List<String> ids(List<JsonNode> messages) {
    return messages.stream().map(each -> each.at("/headers/restanteEnvelopeId").asText()).toList();
  }

  private static List<String> numbered(String prefix, int count) {
    return IntStream.range(0, count).mapToObj(i -> prefix + i).toList();
  }

  private void awaitFailing(String code) {
    await()
        .atMost(LIMIT)
        .until(() -> domain.admin().get(path).json().at("/failing/code").asText().equals(code));
  }

  @Test
  void eachEnvelopeBecomesOneMessageAndKeepsItsReceipt() {
    RestQueue queue = forwardTo(Map.of());
    byte[] json = "{\"done\":true}".getBytes(UTF_8);
    Map<String, ?> asJson = Map.of("contentType", "application/json");

    mailbox.as(ann).submit("same", json, asJson).expect(201);
    mailbox
        .as(bob)
        .submit("same", "Köln".getBytes(UTF_8), Map.of("contentType", "text/plain"))
        .expect(201);
    mailbox.as(ann).submit("raw", new byte[] {1, 2, 3}).expect(201);

    List<JsonNode> messages = take(queue, 3);
    assertThat(ids(messages)).containsExactly("same", "same", "raw");
    assertThat(messages.stream().map(each -> each.path("payload").toString()))
        .containsExactly("{\"done\":true}", "\"Köln\"", "\"AQID\"");
    assertThat(messages.stream().map(each -> each.path("verifiedSender").asText()))
        .containsExactly(ann.id(), bob.id(), ann.id());
    assertThat(messages.getFirst().at("/headers/restanteMailbox").asText())
        .isEqualTo(mailbox.name());
    assertThat(mailbox.as(ann).submit("same", json, asJson).text("state")).isEqualTo("FINALIZED");
    assertThat(mailbox.as(ann).status("same").text("outcome")).isEqualTo("ACKNOWLEDGED");
    assertThat(mailbox.count()).isZero();
    assertThat(queue.drain()).isEmpty();
    mailbox.requireConsistent();
  }

  @Test
  void refusesMailboxesThatCouldLoseEnvelopes() {
    RestQueue queue = forwardTo(Map.of());
    Map<String, ?> settings = Map.of("queue", queue.name());
    RestMailbox timed = domain.mailbox(Map.of("retention", "TIMED", "defaultTtlSeconds", 60));
    RestDevice.named(domain, "handheld").put(Map.of("mailbox", KEPT)).expect(201);
    String ofDevice = RestMailbox.named(domain, "handheld").path();

    Refusals.require(domain.admin().put(timed.path() + "/forward", settings), 409, "CONFLICT");
    Refusals.require(domain.admin().put(ofDevice + "/forward", settings), 409, "CONFLICT");
    Refusals.require(domain.admin().put(path, Map.of("queue", "none")), 404, "NOT_FOUND");
    Refusals.require(
        mailbox.put(Map.of("retention", "TIMED", "defaultTtlSeconds", 60)), 409, "CONFLICT");

    domain.admin().delete(path).expect(204);
    mailbox.put(Map.of("retention", "TIMED", "defaultTtlSeconds", 60)).expect(200);
  }

  @Test
  void needsThreeGrantsAndAnAdministratorForNames() {
    Map<String, ?> settings = Map.of("queue", RestQueue.in(domain, Map.of()).name());
    TestPrincipal all = domain.principalWith("mailbox:manage", "mailbox:receive", "queue:enqueue");

    domain
        .principalWith("mailbox:manage", "queue:enqueue")
        .client()
        .put(path, settings)
        .expect(403);
    assertThat(
            domain
                .principalWith("mailbox:manage", "mailbox:receive")
                .client()
                .put(path, settings)
                .status())
        .isIn(403, 404);
    all.client().put(path, Map.of("queue", settings.get("queue"), "deviceNames", true)).expect(403);
    domain.admin().get(path).expect(404);

    assertThat(all.client().put(path, settings).expect(201).text("runsAs")).isEqualTo(all.id());
  }

  @Test
  void refusesASubmitThatIsTooLargeForTheQueue() {
    RestQueue queue = forwardTo(Map.of("payloadLimitBytes", 1_000));

    assertThat(mailbox.as(ann).submit("large", new byte[990]).text("code"))
        .isEqualTo("ENVELOPE_TOO_LARGE");
    mailbox.as(ann).submit("small", new byte[700]).expect(201);

    assertThat(ids(take(queue, 1))).containsExactly("small");
  }

  @Test
  void scheduleIsRefusedIfItsEnvelopeIsTooLargeForTheQueue() {
    forwardTo(Map.of("payloadLimitBytes", 1_000));
    Map<String, ?> large = Map.of("mailbox", mailbox.name(), "body", "A".repeat(1_320));

    Reply reply =
        domain
            .admin()
            .put(
                "/domains/" + domain.domain() + "/schedules/large",
                Map.of("at", "2037-03-28T12:00:00Z", "send", large));

    assertThat(reply.text("code")).isEqualTo("ENVELOPE_TOO_LARGE");
  }

  @Test
  @Tag("thorough")
  void envelopesWaitForAFullQueueAndTheOverviewSaysWhy() {
    RestQueue queue = forwardTo(Map.of("maxStoredMessages", 2));

    queue.enqueueAll(List.of("m0", "m1"));
    mailbox.as(ann).submit("r0").expect(201);
    mailbox.as(bob).submit("r1").expect(201);

    awaitFailing("RESOURCE_EXHAUSTED");
    String base = "/domains/" + domain.domain();
    assertThat(
            domain
                .admin()
                .get(base + "/mailbox-forwards")
                .json()
                .at("/forwards/0/waitingEnvelopes")
                .asInt())
        .isEqualTo(2);
    assertThat(domain.admin().get(base + "/overview").json().path("attention"))
        .anySatisfy(
            entry -> {
              assertThat(entry.path("resource").asText()).isEqualTo(mailbox.resource());
              assertThat(entry.path("code").asText()).isEqualTo("RESOURCE_EXHAUSTED");
            });
    assertThat(
            domain
                .admin()
                .get(base + "/dependents?resource=" + queue.resource())
                .json()
                .findValuesAsText("resource"))
        .contains(mailbox.resource());
    assertThat(ids(take(queue, 4))).containsExactly("", "", "r0", "r1");
    awaitFailing("");
  }

  @Test
  @Tag("thorough")
  void shareAlsoBoundsTheMessagesAndDeadLettersOfASenderInTheQueue() {
    mailbox.put(Map.of("retention", "UNTIL_FINALIZED", "maxPendingCountPerSender", 3)).expect(200);
    mailbox.as(ann).submitAll(numbered("bad", 3));
    RestQueue queue = forwardTo(Map.of("maxStoredMessages", 6, "maxAttempts", 1));
    awaitStored(queue, 3);
    List<RestQueue.Given> failed = queue.deliveriesOf(queue.receive(Map.of("maxMessages", 3)));
    failed.forEach(message -> queue.result("nack", message));

    mailbox.as(ann).submitAll(numbered("a", 3));
    mailbox.as(bob).submit("free").expect(201);

    assertThat(ids(take(queue, 1))).containsExactly("free");
    awaitFailing("SHARE_EXHAUSTED");
    assertThat(mailbox.as(ann).submit("a3").code()).isEqualTo("MAILBOX_FULL");
    queue.act("cancel", failed.getFirst().id()).expect(200);
    awaitStored(queue, 3);
    assertThat(mailbox.pendingIds()).containsExactly("a1", "a2");
    assertThat(ids(take(queue, 3))).isEqualTo(numbered("a", 3));
    awaitFailing("");
  }

  @Test
  @Tag("thorough")
  void senderWithoutAShareGetsATenthOfTheQueue() {
    mailbox.as(ann).submitAll(numbered("a", 21));
    mailbox.as(bob).submit("free").expect(201);

    RestQueue queue = forwardTo(Map.of("maxStoredMessages", 20));

    awaitStored(queue, 3);
    assertThat(ids(take(queue, 3))).startsWith("a0", "a1", "free");
  }

  @Test
  void senderWithoutAShareCannotFillAMailboxWhoseEnvelopesWait() {
    mailbox.put(Map.of("retention", "UNTIL_FINALIZED", "maxPendingCount", 20)).expect(200);
    forwardTo(Map.of()).delete(false).expect(204);
    mailbox.as(ann).submitAll(numbered("a", 10));

    assertThat(mailbox.as(ann).submit("a10").code()).isEqualTo("MAILBOX_FULL");
    mailbox.as(ann).submit("a9").expect(200);
    mailbox.as(bob).submitAll(numbered("b", 2));
    assertThat(mailbox.as(bob).submit("b2").code()).isEqualTo("MAILBOX_FULL");
  }

  @Test
  @Tag("slow")
  void sendersOfFinishedMessagesAreDeleted() {
    RestQueue queue = forwardTo(Map.of());
    mailbox.as(ann).submit("finished").expect(201);
    take(queue, 1);
    mailbox.as(bob).submit("waiting").expect(201);
    awaitStored(queue, 1);
    String rows = "SELECT sender FROM forwarded_message WHERE sender IN (?, ?)";

    await()
        .atMost(LIMIT)
        .until(() -> Rows.texts(rows, ann.id(), bob.id()), List.of(bob.id())::equals);
    queue.delete(true).expect(204);
    await().atMost(LIMIT).until(() -> Rows.texts(rows, ann.id(), bob.id()).isEmpty());
  }

  private static void awaitStored(RestQueue queue, long messages) {
    await().atMost(Duration.ofSeconds(15)).until(() -> queue.counter("storedMessages") == messages);
  }

  @Test
  @Tag("thorough")
  void stuckEnvelopesBlockOnlyTheirSendersAlsoBeyondOnePage() {
    TestPrincipal eve = domain.sender();
    mailbox.as(ann).submit("large", new byte[2_000]).expect(201);
    mailbox.as(eve).submit("damaged").expect(201);
    StoredBodies.of(mailbox).flip(2, 20);
    mailbox.as(eve).submit("e0").expect(201);
    for (String prefix : List.of("a", "b", "c")) {
      mailbox.as(ann).submitAll(numbered(prefix, 100));
    }
    mailbox.as(bob).submit("free").expect(201);

    RestQueue queue = forwardTo(Map.of("payloadLimitBytes", 1_000));

    assertThat(ids(take(queue, 1))).containsExactly("free");
    mailbox.as(bob).submit("later").expect(201);
    assertThat(ids(take(queue, 1))).containsExactly("later");
    mailbox.quarantine(2).expect(200);
    assertThat(ids(take(queue, 1))).containsExactly("e0");
    awaitFailing("VALIDATION_FAILED");

    queue.put(Map.of("payloadLimitBytes", 4_000)).expect(200);

    List<String> expected = new ArrayList<>(List.of("large"));
    List.of("a", "b", "c").forEach(prefix -> expected.addAll(numbered(prefix, 100)));
    assertThat(ids(take(queue, 301))).isEqualTo(expected);
    awaitFailing("");
  }

  @Test
  @Tag("thorough")
  void waitsWhileAGrantOrTheQueueIsMissing() {
    RestQueue queue = RestQueue.in(domain, Map.of("ordering", "STRICT_PER_KEY"));
    TestDomain.Grant manage = domain.grant("mailbox:manage", "*");
    TestDomain.Grant receive = domain.grant("mailbox:receive", "*");
    TestDomain.Grant enqueue = domain.grant("queue:enqueue", "*");
    TestPrincipal owner = domain.principal(manage, receive, enqueue);
    owner.client().put(path, Map.of("queue", queue.name())).expect(201);
    queue.delete(false).expect(204);

    mailbox.as(ann).submit("r").expect(201);
    awaitFailing("NOT_FOUND");
    domain.replaceGrants(owner, manage, enqueue);
    queue.put(Map.of("ordering", "STRICT_PER_KEY")).expect(201);
    awaitFailing("FORBIDDEN");
    assertThat(mailbox.pendingIds()).containsExactly("r");
    domain.replaceGrants(owner, manage, receive, enqueue);

    assertThat(take(queue, 1).getFirst().path("orderingKey").asText()).isEqualTo(ann.id());
  }
}

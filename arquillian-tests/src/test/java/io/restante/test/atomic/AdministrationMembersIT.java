package io.restante.test.atomic;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.client.RestanteClient;
import io.restante.client.request.AtomicCommand;
import io.restante.queue.QueueAddress;
import io.restante.test.fixture.TestDomain;
import io.restante.test.group.RestGroup;
import io.restante.test.harness.Reply;
import io.restante.test.harness.TestServer;
import io.restante.test.queue.RestQueue;
import io.restante.test.queue.RestQueue.Given;
import io.restante.test.topic.RestTopic;
import io.restante.topic.TopicAddress;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The members that redrive, cancel and park messages, and purge topics. */
class AdministrationMembersIT {
  private static final List<String> ACTIONS =
      List.of("message.redrive", "message.cancel", "message.park", "topic.purge");

  private final TestDomain domain = TestDomain.newDomain();
  private final Workspace work = Workspace.in(domain);
  private final RestQueue queue = work.queue();
  private final RestTopic topic = work.topic();

  /** Fills queue and topic. The queue has a dead letter, a pending and a ready message. */
  @BeforeEach
  void fill() {
    queue.put(Map.of("maxDeadLetterMessages", 1, "maxStoredMessages", 3)).expect(200);
    queue.enqueueAll(List.of("dead", "pending"));
    queue.parkAll();
    queue.enqueue("ready").expect(201);
    topic.put(Map.of("maxEvents", 3)).expect(200);
    topic.publishAll(List.of("e1", "e2", "e3"));
  }

  @Test
  void refusedLastMemberUndoesAllAndLeavesNoAuditRecord() {
    Map<String, Object> command = work.outputs("new");
    command.put(
        "messageChanges",
        List.of(change("REDRIVE", "dead"), change("PARK", "pending"), change("CANCEL", "ready")));
    command.put("purges", List.of(purge(2)));
    work.mailbox().submit("new").expect(201);
    String before =
        queue.caller().get(queue.path() + "/messages").json().path("messages").toString();

    Reply refused = work.run(command).expect(409);

    assertThat(refused.json().findValuesAsText("member")).containsExactly("envelopes[0]");
    assertThat(queue.caller().get(queue.path() + "/messages").json().path("messages").toString())
        .isEqualTo(before);
    assertThat(work.eventIds()).containsExactly("e1", "e2", "e3");
    assertThat(ACTIONS).allSatisfy(action -> assertThat(domain.audit(action)).isEmpty());
    work.requireConsistent();

    command.remove("envelopes");
    Reply committed = domain.admin().withKey("once").post(work.commandsPath(), command).expect(200);

    assertThat(committed.json().path("messageChanges").findValuesAsText("state"))
        .containsExactly("READY", "DEAD_LETTERED", "CANCELLED");
    assertThat(committed.json().at("/purges/0/events").asInt()).isEqualTo(2);
    assertThat(domain.admin().withKey("once").post(work.commandsPath(), command).text())
        .isEqualTo(committed.text());
    assertThat(ACTIONS).allSatisfy(action -> assertThat(domain.audit(action)).hasSize(1));
    assertThat(work.eventIds()).containsExactly("e3", "new");
    assertThat(queue.drain()).containsExactlyInAnyOrder("dead", "new");
    work.requireConsistent();
  }

  @Test
  void membersHaveTheRefusalsOfTheirRoutes() {
    RestGroup.of(topic, Map.of("start", "BEGINNING"));
    RestTopic latest = RestTopic.in(domain, Map.of("latestPerKey", true));
    Map<String, Object> stale = change("CANCEL", "dead");
    stale.put("expectedStateVersion", 99);
    Map<String, Object> unknown = change("CANCEL", "dead");
    unknown.put("messageId", "unknown");
    Map<String, ?> command =
        Map.of(
            "messageChanges",
            List.of(stale, unknown, change("REDRIVE", "ready"), change("PARK", "pending")),
            "purges",
            List.of(purge(1), Map.of("topic", latest.name(), "through", 1)));

    assertThat(work.run(command).json().path("members").findValuesAsText("code"))
        .containsExactly(
            "REVISION_CONFLICT",
            "NOT_FOUND",
            "CONFLICT",
            "RESOURCE_EXHAUSTED",
            "RESOURCE_EXHAUSTED",
            "UNSUPPORTED_CAPABILITY");
    Reply forbidden =
        domain
            .principalWith("topic:manage", "queue:consume")
            .client()
            .post(work.commandsPath(), command)
            .expect(403);
    assertThat(forbidden.json().path("members").findValuesAsText("code"))
        .hasSize(6)
        .containsOnly("FORBIDDEN");
  }

  @Test
  void messageIsChangedOnlyOnce() {
    List<?> twice = List.of(change("REDRIVE", "dead"), change("CANCEL", "dead"));

    assertThat(work.run(Map.of("messageChanges", twice)).expect(400).text("detail"))
        .isEqualTo("messageChanges must not have the same member twice");
  }

  @Test
  void clientCancelsALeasedMessageAndPurges() {
    Given leased = queue.take();
    QueueAddress address = new QueueAddress(domain.domain(), queue.name());
    try (RestanteClient client =
        RestanteClient.builder()
            .endpoint(TestServer.baseUri().toString())
            .token(TestServer::adminToken)
            .build()) {
      client
          .commands()
          .execute(
              AtomicCommand.create()
                  .cancel(address, "ready", version("ready"), 1)
                  .redrive(address, "dead", version("dead"), 1)
                  .park(address, "pending", version("pending"), 1)
                  .purge(new TopicAddress(domain.domain(), topic.name()), 3, 1L));
    }

    assertThat(queue.result("ack", leased)).isEqualTo("STALE_LEASE");
    assertThat(queue.state("pending")).isEqualTo("DEAD_LETTERED");
    assertThat(topic.counter("storedEvents")).isZero();
    work.requireConsistent();
  }

  private long version(String messageId) {
    return queue.inspect(messageId).json().path("stateVersion").asLong();
  }

  private Map<String, Object> change(String action, String messageId) {
    return queue.withVersion(
        messageId, Map.of("queue", queue.name(), "messageId", messageId, "action", action));
  }

  private Map<String, ?> purge(long through) {
    return Map.of("topic", topic.name(), "through", through);
  }
}

package io.restante.test.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.access.HostileRequests.Request;
import io.restante.test.fixture.TestDomain;
import io.restante.test.group.RestGroup;
import io.restante.test.harness.Dispatch;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.ServerLog;
import io.restante.test.harness.Soak;
import io.restante.test.harness.TestServer;
import io.restante.test.harness.Together;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import io.restante.test.record.RestCollection;
import io.restante.test.request.Refusals;
import io.restante.test.route.AdministrationCalls;
import io.restante.test.route.ApiCalls;
import io.restante.test.route.MailboxCalls;
import io.restante.test.route.QueueCalls;
import io.restante.test.route.RecordCalls;
import io.restante.test.route.Route;
import io.restante.test.route.ScheduleCalls;
import io.restante.test.route.TopicCalls;
import io.restante.test.topic.RestTopic;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Malformed and unusual requests to every route. None may cause an internal error. */
@Tag("slow")
class HostileRequestsIT {

  private static final long SEED = Long.getLong("restante.test.seed", 20_261_217);
  private static final int THREADS = 4;
  private static final int RUNS = 5;

  /** The long form has a time instead of a number, because each new route makes a run longer. */
  private static final Duration LENGTH = Duration.ofMinutes(Soak.repeats(0, 8));

  /** The resources that are deleted during a request, with the names of their lists. */
  private static final Map<String, String> DELETED =
      Map.of(
          "mailbox",
          "mailboxes",
          "queue",
          "queues",
          "topic",
          "topics",
          "collection",
          "collections",
          "schedule",
          "schedules");

  private final ServerLog log = ServerLog.fromNow();
  private final TestDomain fixture = TestDomain.newDomain();

  @AfterAll
  static void deleteForwards() {
    QueueCalls.deleteForwards();
  }

  /** One of the requests may have been a valid pause. */
  @AfterEach
  void resume() {
    Dispatch.forceRunning(fixture.admin());
  }

  /** The calls of a domain's webhook would be repeated during all later tests. */
  @AfterEach
  void removeWebhook() {
    fixture.admin().delete("/domains/" + fixture.domain() + "/webhook");
  }

  @Test
  void malformedRequestsAreRefusedWithoutAnInternalError() {
    JsonNode document = ApiDocument.read();
    List<Route> routes = List.copyOf(ApiDocument.routes());

    List<List<String>> failures =
        Together.call(THREADS, thread -> send(SEED + thread, document, routes));

    assertThat(failures).as("failures with seed %d", SEED).allMatch(List::isEmpty);
    assertThat(log.lines())
        .as("log with seed %d", SEED)
        .noneMatch(line -> line.contains(HostileRequests.MARK) || line.startsWith("\tat "));
  }

  private List<String> send(long seed, JsonNode document, List<Route> routes) {
    HostileRequests requests = new HostileRequests(seed, document, parameters());
    RestClient anonymous =
        RestClient.at(
            URI.create(TestServer.rootUri().resolve("/").toString().replaceAll("/$", "")));
    List<String> failures = new ArrayList<>();
    long end = System.nanoTime() + LENGTH.toNanos();
    for (int run = 0; run < RUNS || System.nanoTime() - end < 0; run++) {
      for (Route route : routes) {
        Request request = requests.next(route, TestServer.adminToken());
        try {
          Reply reply =
              request.caller(anonymous).send(request.method(), request.path(), request.body());
          requireSuccessOrProblem(reply);
        } catch (RuntimeException | AssertionError e) {
          failures.add(request + ": " + e);
        }
      }
    }
    return failures;
  }

  private static void requireSuccessOrProblem(Reply reply) {
    assertThat(reply.status()).as(reply.toString()).isBetween(200, 499);
    boolean isStream = reply.header("Content-Type").orElse("").startsWith("text/event-stream");
    assertThat(reply.header("Cache-Control"))
        .hasValue(isStream ? "no-store, no-transform" : "no-store");
    assertThat(reply.header("X-Content-Type-Options")).hasValue("nosniff");
    if (reply.status() >= 400) {
      Refusals.require(reply, reply.status(), reply.code());
    }
  }

  /** Creates resources, and returns their names for the parameters and bodies of requests. */
  private Map<String, String> parameters() {
    RestMailbox mailbox = fixture.mailbox();
    mailbox.submit("mail").expect(201);
    RestQueue queue = RestQueue.in(fixture, Map.of("maxAttempts", 1));
    queue.enqueue("mail").expect(201);
    RestTopic topic = RestTopic.in(fixture, Map.of());
    topic.publish("mail").expect(201);
    Map<String, String> parameters =
        new HashMap<>(
            Map.of(
                "domain", fixture.domain(),
                "mailbox", mailbox.name(),
                "queue", queue.name(),
                "topic", topic.name(),
                "collection", RestCollection.in(fixture, Map.of()).name(),
                "group", RestGroup.of(topic, Map.of()).name(),
                "principal", fixture.principal().id(),
                "messageId", "mail",
                "sender", RestClient.admin().get("/whoami").text("principalId")));
    parameters.putAll(ScheduleCalls.create(queue, HostileRequests.MARK));
    return ApiCalls.withDefaults(parameters);
  }

  /** If a resource is deleted during a request, the request succeeds or is refused. */
  @Test
  void requestsDuringADeletionCauseNoInternalError() {
    Map<String, String> parameters =
        AdministrationCalls.parameters(fixture, fixture.admin(), parameters());
    for (Route route : ApiCalls.routes()) {
      Optional<String> deleted =
          DELETED.keySet().stream()
              .filter(kind -> route.template().contains("{" + kind + "}"))
              .findFirst();
      if (deleted.isEmpty()) {
        continue;
      }
      parameters.put("mailbox", MailboxCalls.mailboxFor(route, fixture).name());
      parameters.putAll(QueueCalls.queueFor(route, fixture));
      parameters.putAll(TopicCalls.topicFor(route, fixture));
      parameters.put("collection", RecordCalls.collectionFor(route, fixture).name());
      if (ScheduleCalls.covers(route)) {
        parameters.putAll(ScheduleCalls.create(fixture));
      }
      String query = ScheduleCalls.covers(route) ? "" : "?force=true";
      String path =
          "/domains/%s/%s/%s%s"
              .formatted(
                  fixture.domain(),
                  DELETED.get(deleted.get()),
                  parameters.get(deleted.get()),
                  query);
      Callable<Reply> call = () -> ApiCalls.send(fixture.admin(), route, parameters);

      List<Reply> replies =
          Together.call(List.of(call, call, () -> fixture.admin().delete(path), call));

      assertThat(replies)
          .as(route.toString())
          .allSatisfy(reply -> assertThat(reply.status()).as(reply.toString()).isLessThan(500));
    }
  }
}

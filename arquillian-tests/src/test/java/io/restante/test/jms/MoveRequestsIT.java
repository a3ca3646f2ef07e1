package io.restante.test.jms;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.FaultServer;
import io.restante.test.harness.Management;
import io.restante.test.harness.OnFaultServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.queue.RestQueue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jboss.dmr.ModelNode;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The routes of a move, on queues of Artemis that are paged, paused or still in use. */
@OnFaultServer
class MoveRequestsIT {

  private static final String ARCHIVE = "artemis-client";
  private static final String MOVES = "/admin/artemis/moves";
  private static final String BEFORE_REMOVAL =
      """
      RULE before the removal %1$s
      CLASS io.restante.artemis.ArtemisSource
      METHOD remove
      AT ENTRY
      IF flag("%1$s")
      DO %2$s
      ENDRULE
      """;
  private static final String LIST_CONTINUES =
      """
      RULE a list continues the move
      CLASS io.restante.artemis.MoveService
      METHOD queues
      AT ENTRY
      IF TRUE
      DO signalWake("move")
      ENDRULE
      """;

  private final OwnServer own = FaultServer.running();
  private final RestClient admin = own.admin(0);
  private final TestDomain domain = TestDomain.newDomain(admin);
  private final String name = TestDomain.unique("old");
  private final String coreName = "jms.queue." + name;
  private final RestQueue target = RestQueue.named(domain, name);
  private String brokerId;

  @BeforeAll
  static void deploy() {
    try (Management management = FaultServer.running().management(0)) {
      management.deploy(
          ShrinkWrap.create(WebArchive.class, ARCHIVE + ".war")
              .addClass(ArtemisClientServlet.class));
    }
  }

  @AfterAll
  static void undeploy() {
    try (Management management = FaultServer.running().management(0)) {
      management.remove(ARCHIVE + ".war");
    }
  }

  @BeforeEach
  void addQueueThatPagesEarly() {
    ModelNode setting = Management.onArtemis("add", "address-setting", coreName);
    setting.get("max-size-bytes").set(200_000);
    setting.get("page-size-bytes").set(50_000);
    setting.get("max-read-page-bytes").set(200_000);
    setting.get("expiry-address").set("jms.queue.ExpiryQueue");
    manage(setting);
    ModelNode queue = Management.onArtemis("add", "jms-queue", name);
    queue.get("entries").add("java:/jms/queue/" + name);
    manage(queue);
    brokerId = listed(name).path("brokerId").asText();
  }

  @AfterEach
  void removeQueue() {
    manage(Management.onArtemis("remove", "jms-queue", name));
    manage(Management.onArtemis("remove", "address-setting", coreName));
  }

  @Test
  void pagedMessagesKeepTheirOrderInEachPriority() {
    send("from=5000&to=5010&delay=3600000");
    send("to=1500&urgent=3");
    send("from=5010&to=5020&delay=3600000");
    send("from=1500&to=3000&urgent=3");
    ModelNode paging = Management.onArtemis("read-attribute", "core-address", coreName);
    paging.get("name").set("number-of-pages");
    assertThat(manage(paging).asInt()).isGreaterThan(5);

    assertThat(sum(run(Map.of("dryRun", true)), "moved")).isEqualTo(3020);
    target.get().expect(404);
    assertThat(domain.audit("artemis.move")).isEmpty();
    List<JsonNode> results = run(Map.of());

    assertThat(sum(results, "moved")).as("%s", results).isEqualTo(3020);
    assertThat(results).noneMatch(result -> result.has("stop"));
    assertThat(last(results).path("remaining").asInt()).isZero();
    assertThat(domain.audit("artemis.move").toString()).contains(coreName);
    assertThat(taken())
        .isEqualTo(
            IntStream.range(0, 3000)
                .boxed()
                .sorted(Comparator.comparing(i -> i % 3 != 0))
                .toList());
  }

  @Test
  void messagesWithTheLongestTimesToLiveMoveWithoutAnExpiry() {
    send("to=1&ttl=" + Long.MAX_VALUE);
    send("from=1&to=2&ttl=" + Long.MAX_VALUE / 2);

    assertThat(sum(run(Map.of()), "moved")).isEqualTo(2);

    assertThat(admin.get(target.path() + "/messages").expect(200).text())
        .doesNotContain("expiresAt");
    assertThat(taken()).containsExactly(0, 1);
  }

  @Test
  void targetWithMessageGroupsOrdersOnlyTheGroups() {
    target.put(Map.of("ordering", "STRICT_PER_KEY", "messageGroups", true)).expect(201);
    send("to=1&group=anna&delay=3600000");
    send("from=1&to=3");
    assertThat(sum(run(Map.of()), "moved")).isEqualTo(3);

    target.enqueueOrdered("new", "anna").expect(201);

    JsonNode received = target.receive(Map.of("maxMessages", 10)).json();
    assertThat(received.path("deliveries")).hasSize(3);
    assertThat(received.findValuesAsText("orderingKey")).containsExactly("anna");
  }

  @Test
  void strictTargetTakesMessagesWithAndWithoutAGroup() {
    target.put(Map.of("ordering", "STRICT_PER_KEY")).expect(201);
    send("to=2&group=anna");
    send("from=2&to=4");

    assertThat(sum(run(Map.of()), "moved")).isEqualTo(4);

    assertThat(target.receive(Map.of("maxMessages", 10)).json().findValuesAsText("orderingKey"))
        .containsExactly("anna", "default");
  }

  @Test
  void pausedQueueStaysPausedAndNamesItsPagedMessages() {
    manage(Management.onArtemis("pause", "jms-queue", name));
    send("to=5");
    send("from=5000&to=5001&delay=3600000");
    assertThat(stop(run(Map.of("dryRun", true)))).isEmpty();
    send("from=5&to=1000");

    assertThat(stop(run(Map.of("dryRun", true)))).contains("paged messages", "Resume");
    assertThat(stop(run(Map.of()))).contains("paged messages", "Resume");

    manage(Management.onArtemis("resume", "jms-queue", name));
    assertThat(stop(run(Map.of()))).isEmpty();
    assertThat(taken()).hasSize(1000).isSorted();
  }

  @Test
  void failedMessageStaysWithoutADelivery() {
    target.put(Map.of("payloadLimitBytes", 2048)).expect(201);
    send("to=2");
    send("from=2&to=3&padding=3000");
    send("from=3&to=1000");

    assertThat(last(run(Map.of("dryRun", true))).at("/failures/0/detail").asText())
        .contains("payloadLimitBytes");
    assertThat(stop(run(Map.of()))).contains("later ones stay behind");
    assertThat(taken()).containsExactly(0, 1);
    assertThat(run(Map.of("skipFailed", true)))
        .flatMap(result -> result.findValuesAsText("messageId"))
        .singleElement()
        .matches(id -> id.startsWith("ID:"));

    assertThat(taken()).hasSize(997).isSorted();
    application("/connect?queue=" + name);
    assertThat(application("/receive")).isEqualTo("2 in delivery 1");
  }

  @Test
  void expiredMessagesMoveByWayOfTheExpiryQueue() {
    manage(Management.onArtemis("remove-messages", "jms-queue", "ExpiryQueue"));
    send("to=600&ttl=1");
    send("from=600&to=601&ttl=600000&delay=3600000");
    send("from=601&to=602");

    assertThat(last(run(Map.of())).path("remaining").asInt()).isZero();

    assertThat(taken()).containsExactly(601);
    assertThat(sum(run(Map.of("queue", "jms.queue.ExpiryQueue")), "moved")).isEqualTo(601);
  }

  @Test
  void otherAdministratorOnlyRemovesWhatWasStoredAndConsumed() {
    send("to=5&padding=3000");
    FaultServer.rules().add(BEFORE_REMOVAL.formatted(name, "return"));
    admin.post(MOVES, body(Map.of())).expect(200);
    assertThat(taken()).hasSize(5);
    target.put(Map.of("payloadLimitBytes", 2048)).expect(200);
    RestClient other = domain.principal(new TestDomain.Grant("*", "admin", "*")).client();

    JsonNode result = other.post(MOVES, body(Map.of())).expect(200).json();

    assertThat(result.path("duplicates").asInt()).isEqualTo(5);
    assertThat(result.path("remaining").asInt()).isZero();
    assertThat(taken()).isEmpty();
  }

  @Test
  void secondRunAndNewConsumerGetNoMessageOfARequestInFlight() {
    send("to=5");
    FaultServer.rules()
        .add(BEFORE_REMOVAL.formatted(name, "waitFor(\"move\", 25000)") + LIST_CONTINUES);
    CompletableFuture<Reply> first =
        CompletableFuture.supplyAsync(() -> admin.post(MOVES, body(Map.of())));
    Application.patiently().until(() -> taken().size() == 5);

    assertThat(admin.post(MOVES, body(Map.of())).expect(409).text()).contains("Another request");
    application("/connect?queue=" + name);
    send("from=5&to=6");
    assertThat(listed(name).path("consumers").asInt()).isEqualTo(1);

    assertThat(first.join().expect(200).json().path("moved").asInt()).isEqualTo(5);
    assertThat(stop(run(Map.of("skipFailed", true)))).contains("has a consumer");
    assertThat(application("/receive")).isEqualTo("5 in delivery 1");
  }

  @Test
  void messageInAPreparedTransactionIsOvertakenOnlyOnRequest() {
    send("to=3");
    application("/prepare?queue=" + name);

    assertThat(stop(run(Map.of()))).contains("prepared XA");
    assertThat(taken()).isEmpty();
    assertThat(stop(run(Map.of("skipFailed", true)))).contains("prepared XA");
    application("/rollback");

    assertThat(stop(run(Map.of()))).isEmpty();
    assertThat(taken()).containsExactly(1, 2, 0);
  }

  @Test
  void applicationFindsTheMessagesOfItsPrivateQueue() {
    application("/send?to=1");
    JsonNode queue = listed("java:app/private");

    run(Map.of("queue", queue.path("name").asText(), "domain", "main"));

    assertThat(
            admin
                .get(queue.path("target").asText())
                .expect(200)
                .json()
                .findValue("maxAttempts")
                .asInt())
        .isEqualTo(10);
    assertThat(application("/receive-from-restante")).isEqualTo("0 in delivery 1");
  }

  @Test
  void eachSubscriptionMovesItsOwnCopyToANamedQueue() {
    application("/publish");

    for (String reader : List.of("first-reader", "second-reader")) {
      JsonNode subscription = listed(reader);
      String queue = subscription.path("name").asText();
      assertThat(subscription.has("target")).isFalse();
      assertThat(refusal(400, "queue", queue)).contains("subscription");
      run(Map.of("queue", queue, "to", name));
    }

    assertThat(Application.takeTexts(target)).containsExactly("event", "event");
  }

  @Test
  void messagesForANodeThatIsDownAreListedAndDoNotMove() {
    try (Management management = own.management(0);
        ArtemisCluster cluster = new ArtemisCluster(management, name)) {
      cluster.start();
      String peer = listedIn(cluster.peer()).get(0).path("brokerId").asText();
      Application.patiently()
          .alias("a message is routed to the peer")
          .until(
              () -> {
                send("to=2&factory=" + cluster.factory());
                return listedIn(cluster.local()).size() > 1;
              });
      cluster.stopPeer();

      JsonNode waiting = listed(peer);
      assertThat(waiting.path("name").asText()).startsWith("$.artemis.internal.sf.");
      assertThat(waiting.path("peerBrokerId").asText()).isEqualTo(peer);
      assertThat(waiting.path("messages").asInt()).isPositive();
      assertThat(waiting.has("target")).isFalse();
      Application.patiently().until(() -> listed(peer).path("consumers").asInt() == 0);
      brokerId = waiting.path("brokerId").asText();
      assertThat(refusal(400, "queue", waiting.path("name").asText())).contains("Start that node");
    } finally {
      // Later tests list all brokers of this server.
      Application.patiently().until(() -> listedIn(name + "-local").isEmpty());
    }
  }

  @Test
  void wrongRequestsNameTheirCause() {
    assertThat(refusal(409, "brokerId", "of-another-node")).contains("load balancer");
    assertThat(refusal(404, "queue", name)).contains("core name");
    assertThat(refusal(400, "queue", "jms.queue.restante.dlq")).contains("queue of Restante");
    assertThat(refusal(400, "to", "/topics/news")).contains("address of a queue");
    assertThat(refusal(400, "to", "/domains/main/queues/x")).contains("target's address");
    assertThat(refusal(404, "domain", name)).contains("Create it first");
    assertThat(refusal(400, "cursor", "none")).contains("CURSOR_INVALID");
  }

  private String refusal(int status, String field, String value) {
    return admin.post(MOVES, body(Map.of(field, value))).expect(status).text();
  }

  private Map<String, Object> body(Map<String, ?> fields) {
    Map<String, Object> body =
        new HashMap<>(Map.of("brokerId", brokerId, "queue", coreName, "domain", domain.domain()));
    body.putAll(fields);
    return body;
  }

  private List<JsonNode> run(Map<String, ?> fields) {
    Map<String, Object> body = body(fields);
    List<JsonNode> results = new ArrayList<>();
    do {
      assertThat(results).hasSizeLessThan(100);
      results.add(admin.post(MOVES, body).expect(200).json());
      body.put("cursor", last(results).path("cursor").asText());
    } while (last(results).has("cursor"));
    return results;
  }

  private static JsonNode last(List<JsonNode> results) {
    return results.get(results.size() - 1);
  }

  private static String stop(List<JsonNode> results) {
    return last(results).at("/stop/detail").asText();
  }

  private static int sum(List<JsonNode> results, String field) {
    return results.stream().mapToInt(result -> result.path(field).asInt()).sum();
  }

  private JsonNode listed(String ending) {
    JsonNode queues = admin.get("/admin/artemis/queues").expect(200).json().path("items");
    for (JsonNode queue : queues) {
      if (queue.path("name").asText().endsWith(ending)) {
        return queue;
      }
    }
    throw new AssertionError(ending + " is not in " + queues);
  }

  private List<JsonNode> listedIn(String broker) {
    return admin.get("/admin/artemis/queues").expect(200).json().findParents("broker").stream()
        .filter(queue -> queue.path("broker").asText().equals(broker))
        .toList();
  }

  private List<Integer> taken() {
    return Application.takeTexts(target).stream().map(String::strip).map(Integer::valueOf).toList();
  }

  private void send(String query) {
    application("/send?queue=" + name + "&" + query);
  }

  private String application(String path) {
    return RestClient.at(own.rootUri(0).resolve("/" + ARCHIVE)).get(path).expect(200).text();
  }

  private ModelNode manage(ModelNode operation) {
    try (Management management = own.management(0)) {
      return management.execute(operation);
    }
  }
}

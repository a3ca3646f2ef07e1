package io.restante.test.jms;

import static io.restante.test.jms.Application.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.harness.FaultServer;
import io.restante.test.harness.Hold;
import io.restante.test.harness.OnFaultServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.RestClient;
import io.restante.test.jms.moved.Descriptions;
import io.restante.test.queue.RestQueue;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each message that moves from Artemis arrives once, in its order, and as Artemis shows it. */
@OnFaultServer
class MovedMessagesIT {
  private static final int BACKLOG = 20_000;
  private static final int PER_TRANSACTION = 1000;

  private final OwnServer own = FaultServer.running();
  private final MovingApplication application = new MovingApplication(own);
  private final RestQueue target = RestQueue.named(own.admin(0), "main", application.name());

  @BeforeEach
  void deploy() {
    application.deploy();
  }

  @AfterEach
  void undeploy() {
    FaultServer.running().setClockOffset(0, Duration.ZERO);
    application.close();
    target.delete(true);
  }

  @Test
  void beanAndRemoteClientSeeEachMessageAsArtemisShowsIt() throws JMSException {
    List.of("/headers", "/bodies", "/compressed").forEach(application::call);
    List<String> waiting = awaitWaiting(19 + 2 * 29);

    assertMovesAll();

    try (JMSContext jms = connect()) {
      assertThat(Descriptions.ofAll(jms.createBrowser(jms.createQueue(target.name()))))
          .containsExactlyInAnyOrderElementsOf(waiting);
    }
    application.startBean();
    patiently().until(() -> target.counter("storedMessages") == 0);
    assertThat(application.call("/received")).containsExactlyElementsOf(waiting);
    RestQueue replies = RestQueue.named(own.admin(0), "main", target.name() + "-replies");
    patiently().until(() -> Application.takeTexts(replies), List.of("answer")::equals);
  }

  @Test
  void deadLettersOfTwoSubscribersKeepTheirOriginAndTheirCommonId() throws JMSException {
    application.call("/dead-letters");
    List<String> waiting = awaitWaiting(2);
    String id = waiting.get(0).replaceFirst(".* id=(\\S+) .*", "$1");

    assertMovesAll();

    assertThat(receive(2, "JMSMessageID = '" + id + "'"))
        .containsExactlyElementsOf(waiting)
        .doesNotHaveDuplicates()
        .allMatch(message -> message.contains("_AMQ_ORIG_ADDRESS=String:jms.topic."));
  }

  @Test
  void fullTargetStopsTheMoveAndASecondRunContinues() throws JMSException {
    target.put(Map.of("maxStoredMessages", 130)).expect(201);
    List<String> sent = application.call("/texts?count=250&length=10");

    assertThat(move().at("/stop/code").asText()).isEqualTo("RESOURCE_EXHAUSTED");

    assertThat(awaitWaiting(120)).isEqualTo(sent.subList(130, 250));
    assertThat(receive(130, null)).isEqualTo(sent.subList(0, 130));
    assertMovesAll();
    assertThat(receive(120, null)).isEqualTo(sent.subList(130, 250));
  }

  @Test
  void messageAboveTheLimitStopsTheMoveUntilTheLimitIsRaised() throws JMSException {
    target.put(Map.of("payloadLimitBytes", 1 << 20)).expect(201);
    List<String> sent = new ArrayList<>();
    for (int length : List.of(10, 2_000_000, 10)) {
      sent.addAll(application.call("/texts?count=1&length=" + length));
    }

    JsonNode stopped = move();

    assertThat(stopped.has("stop")).as("%s", stopped).isTrue();
    assertThat(stopped.at("/failures/0/detail").asText()).contains("payloadLimitBytes");
    assertThat(sent.get(1)).contains(" id=" + stopped.at("/failures/0/messageId").asText() + " ");
    assertThat(awaitWaiting(2)).isEqualTo(sent.subList(1, 3));
    target.put(Map.of("payloadLimitBytes", 2 << 20)).expect(200);
    assertMovesAll();
    assertThat(receive(3, null)).isEqualTo(sent);
  }

  @Test
  void pagedBacklogMovesOnceAndInOrderThroughThreeKills(@TempDir Path directory)
      throws JMSException {
    // With message groups, one consumer would not see the order of all messages.
    target.put(Map.of("ordering", "COMPETING", "payloadLimitBytes", 1 << 20)).expect(201);
    List<String> sent = new ArrayList<>();
    for (int from = 0; from < BACKLOG; from += PER_TRANSACTION) {
      sent.addAll(application.call("/backlog?from=" + from + "&count=" + PER_TRANSACTION));
    }
    assertThat(application.pages()).isGreaterThan(1);

    // While a batch is read from the journal, between storing and removing, and after removing.
    killAt(new Hold(directory), "CoreMessageConverter", "toAmqp", "ENTRY", 1050);
    killAt(new Hold(directory), "ArtemisSource", "remove", "ENTRY", 70);
    assertThat(inBothBrokers()).isGreaterThan(BACKLOG);
    killAt(new Hold(directory), "ArtemisSource", "remove", "EXIT", 50);
    assertMovesAll();

    List<String> scheduled = take(sent, "scheduled=");
    assertThat(application.inArtemis("-expired")).isEqualTo(take(sent, "expired=").size());
    assertThat(inBothBrokers()).isEqualTo(BACKLOG);
    sent.addAll(0, take(sent, "priority=7"));
    assertReceives(sent);
    assertThat(RestQueue.deliveries(target.receive())).isEmpty();
    own.setClockOffset(0, Duration.ofMinutes(61));
    assertReceives(scheduled);
  }

  /** Starts a move, kills the node at one call of a method, and starts the node again. */
  private void killAt(Hold hold, String type, String method, String place, int call) {
    FaultServer.rules()
        .add(
            """
            RULE hold the move
            CLASS io.restante.artemis.%s
            METHOD %s
            AT %s
            IF incrementCounter("calls of the move") == %d
            DO %s
            ENDRULE
            """
                .formatted(type, method, place, call, hold.action()));
    CompletableFuture<JsonNode> run = CompletableFuture.supplyAsync(this::move);
    try {
      patiently().until(() -> run.isDone() || hold.threads() == 1);
      assertThat(run).isNotDone();
    } finally {
      own.node(0).kill();
    }
    assertThat(run).failsWithin(Duration.ofMinutes(1));
    FaultServer.running();
    // Restante can be ready before the server takes operations.
    patiently().untilAsserted(() -> assertThat(application.inArtemis("")).isPositive());
  }

  private long inBothBrokers() {
    return application.inArtemis("")
        + application.inArtemis("-expired")
        + target.counter("storedMessages");
  }

  /** Runs a move to its end, and returns the last answer. */
  private JsonNode move() {
    RestClient admin = own.admin(0);
    JsonNode queues = admin.get("/admin/artemis/queues").expect(200).json();
    Map<String, Object> request = new HashMap<>();
    request.put("brokerId", queues.at("/items/0/brokerId").asText());
    request.put("queue", "jms.queue." + application.name());
    while (true) {
      JsonNode answer = admin.post("/admin/artemis/moves", request).expect(200).json();
      if (!answer.has("cursor")) {
        return answer;
      }
      request.put("cursor", answer.path("cursor").asText());
    }
  }

  private void assertMovesAll() {
    JsonNode last = move();
    assertThat(last.has("stop")).as("%s", last).isFalse();
    assertThat(application.inArtemis("")).as("%s", last).isZero();
  }

  private List<String> awaitWaiting(int count) {
    return patiently().until(() -> application.call("/waiting"), all -> all.size() == count);
  }

  /** Compares one by one, so that a failure shows only the first difference. */
  private void assertReceives(List<String> expected) throws JMSException {
    List<String> received = receive(expected.size(), null);
    for (int i = 0; i < expected.size(); i++) {
      assertThat(received.get(i)).as("message %d", i).isEqualTo(expected.get(i));
    }
  }

  /** Receives and acknowledges messages with Qpid JMS, and returns their descriptions. */
  private List<String> receive(int count, String selector) throws JMSException {
    long rest = target.counter("storedMessages") - count;
    List<String> received = new ArrayList<>();
    try (JMSContext jms = connect()) {
      JMSConsumer consumer = jms.createConsumer(jms.createQueue(target.name()), selector);
      while (received.size() < count) {
        Message message = consumer.receive(60_000);
        assertThat(message).as("message %d", received.size()).isNotNull();
        received.add(Descriptions.of(message));
      }
      patiently().until(() -> target.counter("storedMessages") == rest);
    }
    return received;
  }

  private JMSContext connect() {
    String uri = "amqpws://127.0.0.1:" + own.rootUri(0).getPort() + "/restante/amqp";
    return new JmsConnectionFactory("test", own.adminToken(), uri).createContext();
  }

  /** Removes and returns the descriptions that have a text. */
  private static List<String> take(List<String> all, String text) {
    List<String> taken = all.stream().filter(message -> message.contains(text)).toList();
    all.removeIf(message -> message.contains(text));
    return taken;
  }
}

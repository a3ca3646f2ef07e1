package io.restante.test.jms;

import static io.restante.test.jms.Application.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.harness.JmsServer;
import io.restante.test.harness.OnJmsServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.queue.RestQueue;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Deliveries that fail through no fault of their bean. The leases have their usual 60 seconds. */
@OnJmsServer
class InterruptedDeliveriesIT {
  private final OwnServer own = JmsServer.running();
  private final Application application = Application.on(own);

  @AfterEach
  void undeploy() {
    JmsServer.running();
    application.close();
  }

  @Test
  void messageKeepsItsPlaceAfterACommitWithAnUnknownOutcome() throws SQLException {
    application.bean("maxSession=1").deploy().switchDelivery("stop-delivery");
    String first = application.send("cut");
    String second = application.send("next");
    application.switchDelivery("start-delivery");
    String gate =
        patiently().until(() -> application.control("/waiting"), all -> !all.isEmpty()).get(0);

    own.administerDatabase("KILL " + gate.replace("cut", ""));
    application.open(gate);

    application.awaitState(second, "ACKED");
    assertThat(application.rows()).containsExactly(first, second);
    assertThat(application.takeReplies()).containsExactly(first, second);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 8})
  void fullTargetCostsNoAttempt(int slots) {
    application.source().put(Map.of("maxAttempts", 2, "retryBaseMillis", 0)).expect(201);
    application.replies().put(Map.of("maxStoredMessages", 1)).expect(201);
    application.replies().enqueue("filler").expect(201);
    application.bean("maxSession=" + slots).deploy();
    List<String> texts = IntStream.range(0, 20).mapToObj(i -> application.send("m" + i)).toList();

    patiently()
        .until(() -> application.listed().path("lastError").asText().contains("RESOURCE_EXH"));
    patiently()
        .atMost(Duration.ofSeconds(20))
        .during(Duration.ofSeconds(4))
        .until(() -> application.source().counter("deadLetterMessages") == 0);
    assertThat(application.calls()).as("calls of a bean that pauses").hasSizeLessThan(150);
    application.replies().put(Map.of("maxStoredMessages", 100)).expect(200);

    for (String text : texts) {
      assertThat(application.awaitState(text, "ACKED").path("attempts").asInt()).isOne();
    }
    assertThat(application.rows()).containsExactlyInAnyOrderElementsOf(texts);
    if (slots == 1) {
      assertThat(application.rows()).isEqualTo(texts);
    }
  }

  @Test
  void messageOfAKilledNodeIsTheFirstAfterItsStart() {
    application.bean("maxSession=1");
    // The start looks for the leases of more beans than the pool has connections.
    IntStream.range(0, 20).forEach(i -> application.bean("destination=" + application.name() + i));
    application.deploy();
    List<String> texts = new ArrayList<>(List.of(application.send("late")));
    application.awaitGate(texts.get(0));
    IntStream.range(0, 5).forEach(i -> texts.add(application.send("next" + i)));
    JsonNode leased = application.source().inspect(texts.get(0)).json();
    own.admin(0).get("/principals/" + leased.findValue("holder").asText()).expect(200);

    own.node(0).kill();
    own.node(0).start().awaitReady();

    application.awaitState(texts.get(5), "ACKED");
    assertThat(application.rows()).isEqualTo(texts);
  }

  @Test
  void singletonSendsWhileTheServerStarts() {
    application.bean().sendingAtStart().deploy();

    own.node(0).restart().awaitReady();

    patiently().until(() -> application.replies().counter("storedMessages") == 2);
    application.awaitState(application.send("after"), "ACKED");
  }

  @Test
  void suspensionStopsAllReceiversAtOnce() throws Exception {
    List<RestQueue> sources = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      sources.add(RestQueue.named(own.admin(0), "main", application.name() + i));
      application.bean("maxSession=2", "destination=" + sources.get(i).name());
    }
    application.deploy();
    for (RestQueue source : sources) {
      source.enqueue("held", Application.body("hold-" + source.name())).expect(201);
      application.awaitGate("hold-" + source.name());
    }

    CompletableFuture<?> suspension =
        CompletableFuture.runAsync(() -> application.manage("suspend"));
    try {
      patiently()
          .atMost(Duration.ofSeconds(30))
          .until(() -> own.admin(0).get("/admin/beans").json().findValue("source") == null);
    } finally {
      sources.forEach(source -> application.open("hold-" + source.name()));
      suspension.get(2, TimeUnit.MINUTES);
      application.manage("resume");
    }

    for (RestQueue source : sources) {
      source.enqueue("next", Application.body("next-" + source.name())).expect(201);
      patiently().until(() -> source.state("next").equals("ACKED"));
      assertThat(source.inspect("held").json().path("attempts").asInt()).isOne();
    }
  }

  @Test
  void killLeavesNothingOfALocalTransaction() {
    application.source().put(Map.of()).expect(201);
    application.bean("destination=" + application.name() + "-unused").deploy();
    String text = application.send("local");
    String path = "/local?name=" + application.name();
    CompletableFuture<?> killed = CompletableFuture.runAsync(() -> application.control(path));
    application.awaitGate(text);

    own.node(0).kill();
    assertThat(killed).failsWithin(Duration.ofMinutes(1));
    own.node(0).start().awaitReady();

    assertThat(application.takeReplies()).isEmpty();
    CompletableFuture<?> repeated = CompletableFuture.runAsync(() -> application.control(path));
    application.awaitGate(text);
    application.open(text);
    assertThat(repeated).succeedsWithin(Duration.ofMinutes(1));
    application.awaitState(text, "ACKED");
    assertThat(application.takeReplies()).containsExactly(text);
  }
}

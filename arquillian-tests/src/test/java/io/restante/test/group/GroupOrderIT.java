package io.restante.test.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.contract.OwnResources;
import io.restante.test.group.RestGroup.Delivery;
import io.restante.test.harness.Reply;
import io.restante.test.request.Refusals;
import io.restante.test.request.Rows;
import io.restante.test.topic.RestTopic;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Groups that deliver the events of each key one after another. */
@ExtendWith(OwnResources.class)
class GroupOrderIT {

  private final RestGroup group;

  GroupOrderIT(RestTopic topic) {
    group = RestGroup.of(topic, Map.of("ordering", "STRICT_PER_KEY", "maxAttempts", 1));
  }

  @AfterEach
  void requireConsistentRows() {
    assertThat(group.check()).isEmpty();
  }

  @Test
  void eventsOfAKeyComeOneByOneAndEventsWithoutAKeyCompete() {
    group.publishWithKeys("a1", "a2", "b1", "a3", "b2");
    group.publish("x", "y");

    assertThat(group.consume(100)).containsExactly("a1", "b1", "x", "y");
    assertThat(group.counter("checkpoint")).isEqualTo(1);
    assertThat(group.consume(100)).containsExactly("a2", "b2");
    assertThat(group.consume(100)).containsExactly("a3");
    assertThat(group.counter("checkpoint")).isEqualTo(7);
  }

  @Test
  void eventsBehindABusyKeyHaveNoRowsAndDoNotFillTheWindow() {
    group.put(Map.of("maxWindow", 2)).expect(200);
    group.publishWithKeys(IntStream.range(0, 300).mapToObj(i -> "a" + i).toArray(String[]::new));
    group.publishWithKeys("b1");

    assertThat(RestGroup.ids(group.lease(100))).containsExactly("a0", "b1");
    assertThat(group.counter("unfinished")).isEqualTo(2);
    assertThat(group.get().json().at("/lag/events").asInt()).isEqualTo(301);
  }

  @Test
  void nextEventOfAKeyMakesNoRoomInAFullWindow() {
    group.put(Map.of("maxWindow", 2)).expect(200);
    group.publishWithKeys("a1", "a2", "b1", "c1");

    group.result("ack", group.lease(100).get(0));

    assertThat(RestGroup.ids(group.lease(100))).containsExactly("a2");
  }

  @Test
  void acknowledgementInAReceiveFreesTheKeyForThisReceive() {
    group.publishWithKeys("a1", "a2");
    Delivery first = group.take(Map.of("maxEvents", 2));

    assertThat(group.take(Map.of("ack", List.of(first.token()))).eventId()).isEqualTo("a2");
  }

  @Test
  void waitingConsumerGetsTheNextEventWhenItsKeyIsFree() throws Exception {
    group.publishWithKeys("a1", "b1", "a2");
    List<Delivery> leased = group.lease(100);
    CompletableFuture<Reply> waiting = group.ackAndWait(leased.get(1));

    group.result("ack", leased.get(0));

    assertThat(RestGroup.ids(RestGroup.deliveries(waiting.get(15, TimeUnit.SECONDS))))
        .containsExactly("a2");
  }

  @Test
  void blockingDeadLetterStopsOnlyItsKey() {
    group.put(Map.of("parkedHead", "BLOCK")).expect(200);
    group.publishWithKeys("a1", "a2", "b1");
    assertThat(group.result("nack", group.take())).isEqualTo("DEAD_LETTERED");
    group.pause().expect(200);
    group.resume().expect(200);

    assertThat(group.consume(100)).containsExactly("b1");
    assertThat(group.counter("checkpoint")).isZero();

    group.discard(Map.of("positions", List.of(1, 1))).expect(200);
    assertThat(group.consume(100)).containsExactly("a2");
  }

  @Test
  void redrivenEventWaitsForItsKeyAndThenComesFirst() {
    group.publishWithKeys("a1", "a2", "a3");
    group.result("nack", group.take());
    Delivery second = group.take(Map.of("maxEvents", 100));

    group.redrive(Map.of("positions", List.of(1))).expect(200);

    assertThat(group.lease(100)).isEmpty();
    assertThat(group.event(1).expect(200).text("behind")).isEqualTo("2");
    group.result("ack", second);
    assertThat(group.consume(100)).containsExactly("a1");
    assertThat(group.consume(100)).containsExactly("a3");
  }

  @Test
  void newEventsBehindReplayedOnesHoldTheCheckpoint() {
    group.publishWithKeys("a1", "a2");
    group.consume(1);
    group.consume(1);
    group.replay(Map.of("key", "a")).expect(200);
    group.publishWithKeys("a3", "a4", "b1");

    assertThat(group.consume(100)).containsExactly("a1", "b1");
    assertThat(group.counter("checkpoint")).isEqualTo(2);
    for (String id : List.of("a2", "a3", "a4")) {
      assertThat(group.consume(100)).containsExactly(id);
    }
  }

  @Test
  void groupThatLostWaitingEventsStaysStoppedAfterAnAcknowledgement() {
    group.publishWithKeys("a1", "a2", "a3");
    Delivery first = group.take(Map.of("maxEvents", 100));
    group.topic().purge(Map.of("through", 2, "force", true)).expect(200);

    assertThat(group.result("ack", first)).isEqualTo("ACKED");

    Refusals.require(group.receive(Map.of()), 410, "HISTORY_UNAVAILABLE");
    assertThat(group.check()).isEmpty();
    group.seek("BEGINNING").expect(200);
    group.resume().expect(200);
    assertThat(group.consume(100)).containsExactly("a3");
  }

  @Test
  void orderingChangesLikeTheFilter() {
    group.publishWithKeys("a1", "a2");
    Delivery old = group.take();
    Map<String, Object> change = Map.of("ordering", "COMPETING", "expectedGeneration", 1);
    Refusals.require(group.put(change), 409, "CONFLICT");
    group.pause().expect(200);

    group.put(change).expect(200);

    group.resume().expect(200);
    assertThat(group.result("ack", old)).isEqualTo("TOKEN_INVALID");
    assertThat(group.consume(100)).containsExactly("a1", "a2");
    Refusals.requireInvalid(group.put(Map.of("parkedHead", "BLOCK")), "parkedHead");
  }

  @Test
  void checkFindsAMissingKeyAndTheRepairLosesNoEvent() {
    group.publishWithKeys("a1", "a2");
    group.lease(100);
    Rows.change(
        "DELETE b FROM topic_busy_key b JOIN topic_group g ON g.id = b.group_id WHERE g.name = ?",
        group.name());

    assertThat(group.check()).hasSize(1);
    assertThat(group.idle().path("why").asText()).isEqualTo("INCONSISTENT");
    group
        .caller()
        .post(
            "/admin/check/repair",
            Map.of(
                "domain",
                group.topic().domain(),
                "topic",
                group.topic().name(),
                "group",
                group.name()))
        .expect(200);

    assertThat(group.consume(100)).containsExactly("a1");
    assertThat(group.consume(100)).containsExactly("a2");
  }
}

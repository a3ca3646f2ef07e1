package io.restante.test.group;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.contract.OwnResources;
import io.restante.test.group.RestGroup.Delivery;
import io.restante.test.harness.Reply;
import io.restante.test.harness.StoppedClock;
import io.restante.test.harness.TestServer;
import io.restante.test.request.Refusals;
import io.restante.test.start.Timers;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Groups that deliver nothing: the reasons that they show, and their filters while they wait. */
@ExtendWith(OwnResources.class)
record GroupIdleIT(RestGroup group) {

  @AfterEach
  void releaseClock() {
    StoppedClock.release();
  }

  private String why() {
    return group.idle().path("why").asText();
  }

  private RestGroup ofKeys(String... keys) {
    return RestGroup.of(group.topic(), Map.of("filter", Map.of("keys", List.of(keys))));
  }

  @Test
  void firstReasonThatAppliesIsShown() {
    assertThat(why()).isEqualTo("CAUGHT_UP");
    group.publish("e1", "e2");
    assertThat(why()).isEmpty();
    StoppedClock.at(TestServer.now().plusSeconds(61));
    assertThat(why()).isEqualTo("NO_CONSUMER");
    group.consume(1);
    assertThat(why()).isEmpty();
    group.pause().expect(200);
    assertThat(why()).isEqualTo("PAUSED");
    group.topic().pause().expect(200);
    assertThat(why()).isEqualTo("TOPIC_PAUSED");
    group.topic().purge(Map.of("through", 2, "force", true)).expect(200);
    assertThat(why()).isEqualTo("HISTORY_LOST");
  }

  @Test
  void fullWindowNamesItsOldestEventWithItsLease() {
    group.put(Map.of("maxWindow", 1)).expect(200);
    group.publishWithKeys("a1", "b1");
    Delivery held = group.take();
    String holder = group.caller().get("/whoami").text("principalId");

    assertThat(
            Stream.of("why", "position", "key", "holder", "until")
                .map(group.idle()::path)
                .map(JsonNode::asText))
        .containsExactly("WINDOW_FULL", "1", "a", holder, held.leaseUntil());
    assertThat(group.event(1).text("holder")).isEqualTo(holder);
  }

  @Test
  void failingEventIsNamedWhileItHoldsItsKeyWaitsAndPausesTheGroup() {
    Instant now = TestServer.now();
    StoppedClock.at(now);
    RestGroup strict =
        RestGroup.of(
            group.topic(),
            Map.of("ordering", "STRICT_PER_KEY", "maxAttempts", 2, "parkedHead", "PAUSE"));
    strict.publishWithKeys("a1", "a2");
    List<JsonNode> shown = new ArrayList<>();

    Delivery first = strict.take(Map.of("maxEvents", 2));
    shown.add(strict.idle());
    strict.result("nack", first);
    shown.add(strict.idle());
    StoppedClock.at(now.plusSeconds(2));
    strict.result("nack", strict.take());
    shown.add(strict.idle());

    assertThat(shown)
        .extracting(idle -> idle.path("why").asText() + " " + idle.path("position"))
        .containsExactly("KEYS_BUSY 1", "SCHEDULED 1", "ATTEMPTS_EXHAUSTED 1");
  }

  @Test
  void stateOfAnEventOutsideTheTopicIsRefused() {
    group.publish("e1");
    group.consume(1);
    group.topic().purge(1).expect(200);

    Refusals.require(group.event(1), 410, "HISTORY_UNAVAILABLE");
    Refusals.requireInvalid(group.event(2), "position");
    Refusals.requireInvalid(group.event(0), "position");
  }

  @Test
  void taskMovesIdleGroupsUpToTheNextEventThatTheySelect() {
    List<RestGroup> groups = List.of(ofKeys("a"), ofKeys("b"), ofKeys("c"), ofKeys("c"));
    groups.get(3).pause().expect(200);
    group.publishWithKeys("a1", "x1", "b1", "x2");
    StoppedClock.at(TestServer.now().plusSeconds(61));

    Timers.trigger("move idle groups past excluded events");

    assertThat(groups)
        .extracting(each -> each.counter("checkpoint"))
        .containsExactly(0L, 2L, 4L, 0L);
    assertThat(groups.get(1).consume(10)).containsExactly("b1");
  }

  @Test
  void publishNotifiesOnlyTheGroupsThatSelectItsEvent() throws Exception {
    RestGroup first = ofKeys("a");
    RestGroup second = ofKeys("b");
    group.publishWithKeys("a1", "b1");
    CompletableFuture<Reply> forB = second.ackAndWait(second.take());
    CompletableFuture<Reply> forA = first.ackAndWait(first.take());

    group.publishWithKeys("x1", "a2");

    assertThat(RestGroup.ids(RestGroup.deliveries(forA.get(15, TimeUnit.SECONDS))))
        .containsExactly("a2");
    assertThat(second.counter("issued")).as("no receive has run").isEqualTo(2);
    group.publishWithKeys("b2");
    assertThat(RestGroup.ids(RestGroup.deliveries(forB.get(15, TimeUnit.SECONDS))))
        .containsExactly("b2");
  }

  @Test
  void waitingConsumerGetsAnEventWhoseLeaseWasShortened() throws Exception {
    group.publish("e1", "e2");
    List<RestGroup.Delivery> leased = group.lease(2);
    CompletableFuture<Reply> waiting = group.ackAndWait(leased.get(0));

    group.result("renew", leased.get(1), Map.of("leaseSeconds", 1));

    assertThat(RestGroup.ids(RestGroup.deliveries(waiting.get(15, TimeUnit.SECONDS))))
        .containsExactly("e2");
  }

  @Test
  void groupThatIsFarBehindFindsItsExactKeysInOrder() {
    RestGroup few = ofKeys("a", "b");
    group.publishWithKeys("b1", "b2", "b3", "a1");
    group.publishWithKeys(IntStream.range(0, 1_100).mapToObj(i -> "x" + i).toArray(String[]::new));
    group.publishWithKeys("b4", "a2");

    assertThat(few.consume(2)).containsExactly("b1", "b2");
    assertThat(few.consume(10)).containsExactly("b3", "a1", "b4", "a2");
  }

  @Test
  void groupAtTheEndOfAnEmptyTopicContinuesAfterARestore() {
    group.caller().post("/admin/restored", Map.of("skip", 10)).expect(200);
    group.publish("e1");

    assertThat(group.take().position()).isEqualTo(11);
  }
}

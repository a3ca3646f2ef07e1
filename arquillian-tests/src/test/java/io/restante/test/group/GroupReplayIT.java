package io.restante.test.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.contract.OwnResources;
import io.restante.test.group.RestGroup.Delivery;
import io.restante.test.harness.Reply;
import io.restante.test.request.Refusals;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Finished events that one group gets again. */
@ExtendWith(OwnResources.class)
record GroupReplayIT(RestGroup group) {

  private Reply replay(Integer... positions) {
    return group.replay(Map.of("positions", Arrays.asList(positions)));
  }

  @Test
  void replayDeliversOnlyFinishedEventsAndKeepsCheckpointAndTokens() {
    RestGroup other = RestGroup.of(group.topic(), Map.of());
    group.publish("e1", "e2", "e3", "e4");
    other.consume(4);
    group.consume(2);
    Delivery held = group.take();

    assertThat(replay(4, 3, 2, 1, 1).expect(200).text("replayed")).isEqualTo("2");

    assertThat(group.counter("checkpoint")).isEqualTo(2);
    assertThat(group.consume(100)).containsExactly("e1", "e2", "e4");
    assertThat(group.result("ack", held)).isEqualTo("ACKED");
    assertThat(other.lease(100)).isEmpty();
  }

  @Test
  void topicKeepsEventsWhileTheyAreReplayed() {
    group.publish("e1", "e2", "e3");
    group.consume(3);
    replay(1, 3).expect(200);

    Refusals.require(group.topic().purge(1), 429, "RESOURCE_EXHAUSTED");
    group.consume(1);
    group.topic().purge(2).expect(200);
    Refusals.require(group.topic().purge(3), 429, "RESOURCE_EXHAUSTED");
    group.consume(1);
    group.topic().purge(3).expect(200);
  }

  @Test
  void checkpointStaysBeforeAnUnfinishedEventThatFollowsARedrivenOne() {
    group.put(Map.of("maxAttempts", 1)).expect(200);
    group.publish("e1", "e2", "e3", "e4");
    List<Delivery> leased = group.lease(3);
    group.result("nack", leased.get(1));
    group.redrive(Map.of("positions", List.of(2))).expect(200);
    group.result("ack", leased.get(0));

    assertThat(group.consume(100)).containsExactly("e2", "e4");

    assertThat(group.counter("checkpoint")).isEqualTo(2);
  }

  @Test
  void keyIsReplayedInPages() {
    String[] ids = IntStream.range(0, 1_003).mapToObj(i -> "a" + i).toArray(String[]::new);
    group.publishWithKeys("b1");
    group.publishWithKeys(ids);
    group.seek("END").expect(200);
    group.resume().expect(200);

    assertThat(group.replay(Map.of("key", "a")).text())
        .isEqualTo("{\"hasMore\":true,\"replayed\":1000,\"through\":1001}");
    assertThat(group.replay(Map.of("key", "a", "after", 1_001, "through", 1_003)).text())
        .isEqualTo("{\"hasMore\":false,\"replayed\":2}");

    assertThat(Stream.generate(() -> group.consume(100)).limit(12).flatMap(List::stream))
        .containsExactly(Arrays.copyOf(ids, 1_002));
  }

  @Test
  void refusedReplayChangesNothing() {
    group.put(Map.of("maxAttempts", 1)).expect(200);
    group.publish("e1", "e2", "e3");
    group.consume(2);
    group.result("nack", group.take());
    group.topic().purge(1).expect(200);

    Refusals.require(replay(2, 1), 410, "HISTORY_UNAVAILABLE");
    Refusals.require(replay(2, 3), 409, "CONFLICT");
    Refusals.requireInvalid(replay(2, 4), "positions");
    Refusals.requireInvalid(group.replay(Map.of("key", "a", "positions", List.of(2))), "positions");
    Refusals.require(group.replay(Map.of("key", "a", "after", 0)), 410, "HISTORY_UNAVAILABLE");
    assertThat(group.counter("unfinished")).isZero();
  }
}

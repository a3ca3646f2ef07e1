package io.restante.engine.notification;

import static io.restante.engine.notification.SimulatedNode.LONG;
import static io.restante.engine.notification.SimulatedNode.STEP;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.engine.resource.ResourceId;
import io.restante.engine.resource.ResourceKind;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ArrivalPollerTest {
  private static final ResourceId MAILBOX = ResourceKind.MAILBOX.resource(7);
  private static final ResourceId QUEUE = ResourceKind.QUEUE.resource(7);

  private final SimulatedNode.Tables tables = new SimulatedNode.Tables();
  private final SimulatedNode node = new SimulatedNode(tables);
  private final SimulatedNode other = new SimulatedNode(tables);

  @Test
  void singleNodeWritesOneRowAndReadsOnceASecond() {
    run(1, node);
    listen(ResourceKind.MAILBOX, 1_000);
    AtomicInteger statements = new AtomicInteger();
    tables.onStatement = statements::incrementAndGet;

    node.commit(QUEUE);
    run(10, node);

    assertThat(statements).hasValue(10);
    assertThat(tables.rows).hasSize(1);
  }

  @Test
  void announcementNotifiesInTheNextPollWithoutAComparison() {
    run(2, node, other);
    CompletableFuture<Boolean> ofTheQueue = node.await(QUEUE);
    CompletableFuture<Boolean> ofTheMailbox = node.await(MAILBOX);

    other.commit(QUEUE);
    tables.run(STEP, List.of(node, other));

    assertThat(ofTheQueue).isCompletedWithValue(true);
    assertThat(ofTheMailbox).isNotDone();
    assertThat(node.comparisons).isEmpty();
  }

  @Test
  void resourceThatDoesNotFitIntoARowIsFoundByAComparison() {
    run(2, node, other);
    CompletableFuture<Boolean> arrival = node.await(QUEUE);
    IntStream.range(0, Announcer.MAX_RESOURCES)
        .forEach(i -> other.commit(ResourceKind.MAILBOX.resource(i)));

    other.commit(QUEUE);
    tables.run(STEP, List.of(node, other));

    assertThat(arrival).isCompleted();
    assertThat(node.comparisons).hasSize(1);
  }

  @Test
  void waitIsComparedTwiceAtFirstAndThenOnceAMinute() {
    node.comparesPeriodically = true;
    run(1, node);
    CompletableFuture<Boolean> arrival = node.await(QUEUE);
    run(120, node);
    assertThat(node.comparisons).hasSize(4);

    tables.raise(QUEUE);
    run(60, node);

    assertThat(arrival).isCompleted();
  }

  @Test
  void comparisonBetweenReadAndWaitIsNotMissed() {
    ArrivalNotifier.Waiter behind = node.arrivals.listen(QUEUE);
    ArrivalNotifier.Waiter upToDate = node.arrivals.listen(QUEUE);
    tables.raise(QUEUE);

    node.poll();

    assertThat(behind.await(0, LONG)).isCompletedWithValue(true);
    assertThat(upToDate.await(1, LONG)).isNotDone();
  }

  @Test
  void clockThatJumpsPastADueTimeNotifies() {
    CompletionStage<Boolean> arrival =
        node.arrivals.listen(QUEUE).await(0, LONG, Instant.EPOCH.plus(Duration.ofDays(1)));
    node.poll();
    assertThat(arrival).isNotDone();

    tables.nanoTime += Duration.ofDays(2).toNanos();
    node.poll();

    assertThat(arrival).isCompletedWithValue(true);
  }

  @Test
  void oneQueryServesAllConsumersOfAKindAndNoneIsSentWithoutThem() {
    node.switchedOn = false;
    List<ArrivalNotifier.Waiter> waiters =
        IntStream.range(0, 300)
            .mapToObj(i -> node.arrivals.listen(i % 2 == 0 ? MAILBOX : QUEUE))
            .toList();

    node.poll();
    waiters.forEach(ArrivalNotifier.Waiter::leave);
    node.poll();

    assertThat(node.comparisons).containsExactlyInAnyOrder(List.of(MAILBOX), List.of(QUEUE));
  }

  @Test
  void manyResourcesAreReadInTurns() {
    node.switchedOn = false;
    listen(ResourceKind.MAILBOX, 2_500);

    IntStream.range(0, 3).forEach(query -> node.poll());

    assertThat(node.comparisons).extracting(Collection::size).containsExactly(1_000, 1_000, 500);
    assertThat(node.comparisons.stream().flatMap(Collection::stream).distinct()).hasSize(2_500);
  }

  @Test
  void topicIsReadFirstInEachComparisonBesideManyGroups() {
    node.switchedOn = false;
    listen(ResourceKind.GROUP, 1_500);
    listen(ResourceKind.TOPIC, 1);

    IntStream.range(0, 2).forEach(comparison -> node.poll());

    assertThat(node.comparisons).extracting(Collection::size).containsExactly(1, 1_000, 1, 500);
  }

  private void listen(ResourceKind kind, int resources) {
    IntStream.range(0, resources).forEach(i -> node.arrivals.listen(kind.resource(i)));
  }

  private void run(int seconds, SimulatedNode... nodes) {
    tables.run(Duration.ofSeconds(seconds), List.of(nodes));
  }
}

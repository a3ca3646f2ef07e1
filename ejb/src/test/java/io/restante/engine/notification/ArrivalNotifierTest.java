package io.restante.engine.notification;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.engine.resource.ResourceId;
import io.restante.engine.resource.ResourceKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ArrivalNotifierTest {
  private static final Duration LONG = Duration.ofHours(1);
  private static final ResourceId MAILBOX = ResourceKind.MAILBOX.resource(7);
  private static final ResourceId QUEUE = ResourceKind.QUEUE.resource(7);

  private final Database database = new Database();
  private final ArrivalNotifier arrivals = new ArrivalNotifier(database);

  @Test
  void suspensionEndsThePollsThatHaveBegun() {
    LongPoll earlier = new LongPoll(LONG, () -> true, Runnable::run, arrivals);
    CompletableFuture<Boolean> arrival =
        arrivals.listen(QUEUE).await(1, LONG).toCompletableFuture();

    arrivals.endWaits();

    assertThat(arrival).isCompleted();
    assertThat(earlier.waits()).isFalse();
    assertThat(new LongPoll(LONG, () -> true, Runnable::run, arrivals).waits())
        .as("a client that polls again does not spin")
        .isTrue();
  }

  @Test
  void consumersThatHaveSeenAnEarlierSequenceAreNotified() {
    CompletableFuture<Boolean> behind = await(MAILBOX, 4);
    CompletableFuture<Boolean> upToDate = await(MAILBOX, 5);
    CompletableFuture<Boolean> ofTheQueue = await(QUEUE, 1);
    database.sequences.putAll(Map.of(MAILBOX, 5L, QUEUE, 1L));

    arrivals.notifyOfOtherNodes();

    assertThat(behind).isCompleted();
    assertThat(upToDate).isNotDone();
    assertThat(ofTheQueue).isNotDone();
  }

  @Test
  void commitOfThisNodeNotifiesWithoutAQuery() {
    CompletableFuture<Boolean> ofTheMailbox = await(MAILBOX, 1);
    CompletableFuture<Boolean> ofTheQueue = await(QUEUE, 1);

    arrivals.committed(QUEUE);

    assertThat(ofTheQueue).isCompleted();
    assertThat(ofTheMailbox).isNotDone();
    assertThat(database.queries).isEmpty();
  }

  @Test
  void commitBetweenReadAndWaitIsNotMissed() {
    ArrivalNotifier.Waiter waiter = arrivals.listen(QUEUE);
    arrivals.committed(QUEUE);

    assertThat(waiter.await(1, LONG).toCompletableFuture()).isCompleted();
  }

  @Test
  void oneQueryServesAllConsumersOfAKindAndNoneIsSentWithoutThem() {
    List<ArrivalNotifier.Waiter> waiters =
        IntStream.range(0, 300)
            .mapToObj(i -> arrivals.listen(i % 2 == 0 ? MAILBOX : QUEUE))
            .toList();

    arrivals.notifyOfOtherNodes();
    waiters.forEach(ArrivalNotifier.Waiter::leave);
    arrivals.notifyOfOtherNodes();

    assertThat(database.queries).containsExactlyInAnyOrder(Set.of(MAILBOX), Set.of(QUEUE));
  }

  @Test
  void manyResourcesAreReadInTurns() {
    IntStream.range(0, 2_500).forEach(i -> arrivals.listen(ResourceKind.MAILBOX.resource(i)));

    IntStream.range(0, 3).forEach(query -> arrivals.notifyOfOtherNodes());

    assertThat(database.queries).extracting(Collection::size).containsExactly(1_000, 1_000, 500);
    assertThat(database.queries.stream().flatMap(Collection::stream)).doesNotHaveDuplicates();
  }

  @Test
  void topicIsReadFirstInEachComparisonBesideManyGroups() {
    ResourceId topic = ResourceKind.TOPIC.resource(7);
    IntStream.range(0, 1_500).forEach(i -> arrivals.listen(ResourceKind.GROUP.resource(i)));
    arrivals.listen(topic);

    IntStream.range(0, 2).forEach(comparison -> arrivals.notifyOfOtherNodes());

    assertThat(database.queries).extracting(Collection::size).containsExactly(1, 1_000, 1, 500);
  }

  private CompletableFuture<Boolean> await(ResourceId resource, long seen) {
    return arrivals.listen(resource).await(seen, LONG).toCompletableFuture();
  }

  private static final class Database extends ArrivalReader {
    private final Map<ResourceId, Long> sequences = new HashMap<>();
    private final List<Collection<ResourceId>> queries = new ArrayList<>();

    @Override
    public Map<ResourceId, Long> sequences(Collection<ResourceId> resources) {
      queries.add(resources);
      return sequences;
    }
  }
}

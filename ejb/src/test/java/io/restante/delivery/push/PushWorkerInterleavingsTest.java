package io.restante.delivery.push;

import static io.restante.queue.MessageState.ACKED;
import static io.restante.queue.MessageState.DEAD_LETTERED;
import static io.restante.queue.MessageState.LEASED;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.delivery.push.FakeEndpoint.Call;
import io.restante.queue.message.QueueMessage;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Two nodes whose tasks run in a random order, between sends, answers and changes of the push. The
 * seed of a failed test repeats its interleaving.
 */
class PushWorkerInterleavingsTest extends PushWorkerCase {
  private static final int ACTIONS = 400;
  private static final List<Integer> STATUSES = List.of(204, 204, 204, 422, 429, 500, 503);

  /** No lease may expire, because a call would then rightly lose its message. */
  private static final int LONGEST_SECONDS = 25;

  private final PushRig.Node second = rig.startNode(4);
  private final MemoryQueue source = rig.newQueue(1_000);
  private int seconds;

  static IntStream seeds() {
    return IntStream.range(0, 25);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void eachLeaseIsSettledAndOnlyAFailureOfTheMessageCountsAnAttempt(int seed) {
    Random random = new Random(seed);
    rig.put(source, URL, 4);
    rig.tick(0);

    for (int i = 0; i < ACTIONS; i++) {
      act(random);
      // A stop waits for the slots, so it would not wait for a lease without a slot.
      assertThat(source.inFlight()).isLessThanOrEqualTo(node.usedSlots() + second.usedSlots());
      assertThat(endpoint.inFlight().stream().map(Call::messageId).toList())
          .doesNotHaveDuplicates()
          .isSubsetOf(source.in(LEASED));
    }
    drain();

    assertThat(source.messages()).isNotEmpty().allSatisfy(this::requireTheResultOfItsAnswers);
  }

  private void act(Random random) {
    int action = random.nextInt(100);
    List<Call> inFlight = endpoint.inFlight();
    if (action < 5) {
      source.send(1 + random.nextInt(3));
    } else if (action < 15 && !inFlight.isEmpty()) {
      pick(inFlight, random).answer(pick(STATUSES, random));
    } else if (action >= 15 && action < 20 && seconds++ < LONGEST_SECONDS) {
      rig.tick(1);
    } else if (action == 20 || action == 21) {
      rig.put(source, pick(List.of(URL, OTHER_URL), random), 1 + random.nextInt(6));
    } else if (action == 22 && rig.store.pushOf(source).isPresent()) {
      rig.store.deletePushOf(source);
    } else if (action == 23 && random.nextInt(5) == 0) {
      second.stop();
    } else {
      rig.step(random::nextInt);
    }
  }

  private void drain() {
    endpoint.answering(204);
    rig.put(source, URL, 4);
    rig.tickAndRun();
    for (int i = 0; i < 600 && !source.isDrained(); i++) {
      rig.pass(1);
    }
  }

  private void requireTheResultOfItsAnswers(QueueMessage message) {
    List<Integer> statuses =
        endpoint.calls().stream()
            .filter(call -> call.messageId().equals(message.messageId()))
            .map(call -> call.result().join().status())
            .toList();
    int last = statuses.size() - 1;
    assertThat(statuses.get(last)).isIn(204, 422);
    assertThat(statuses.subList(0, last)).doesNotContain(204, 422);
    assertThat(message.state()).isEqualTo(statuses.get(last) == 204 ? ACKED : DEAD_LETTERED);
    assertThat(message.attempts()).isLessThanOrEqualTo(1 + Collections.frequency(statuses, 500));
  }

  private static <T> T pick(List<T> all, Random random) {
    return all.get(random.nextInt(all.size()));
  }
}

package io.restante.queue.subqueue;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.engine.command.UnitOfWorkSavepoint;
import io.restante.queue.Policies;
import io.restante.queue.RetryJitter;
import io.restante.queue.Subqueue;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares each receive with {@link TurnsModel}. The seed of a failed test repeats its steps. */
class TurnsModelTest {
  private static final int STEPS = 300;
  private static final List<Integer> PRIORITIES = List.of(0, 4, 4, 4, 9);
  private static final List<String> KEYS = Arrays.asList(null, null, "a", "a", "b", "c", "d");

  private Random random;
  private TurnsRig queue;
  private TurnsModel model;

  static IntStream seeds() {
    return IntStream.range(0, 24);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @Tag("thorough")
  void receivesGetTheMessagesOfTheModelInItsOrder(int seed) {
    int limit = seed % 4;
    random = new Random(seed);
    model = new TurnsModel(limit);
    queue =
        new TurnsRig(
            Policies.with(1_000, RetryJitter.NONE, null, STEPS + 1).withMaxInFlightPerKey(limit));

    for (int step = 0; step < STEPS; step++) {
      step("m" + step);
    }
    while (!model.ids(false).isEmpty() || !model.ids(true).isEmpty()) {
      receive(5);
      withOne(true, queue::ack, model::finish);
    }

    queue.commit();
    assertThat(queue.store.rows).isEmpty();
  }

  private void step(String newId) {
    switch (random.nextInt(16)) {
      case 0, 1 -> receive(1 + random.nextInt(5));
      case 2, 3 -> withOne(true, queue::ack, model::finish);
      case 4 -> withOne(true, queue::release, model::release);
      case 5 -> withOne(true, queue::retry, model::retry);
      case 6 -> withOne(random.nextBoolean(), queue::cancel, model::finish);
      case 7 -> queue.commit();
      case 8 -> queue.changeNode();
      case 9 -> undoCommand(newId);
      default -> {
        Subqueue subqueue = anySubqueue();
        queue.send(subqueue, newId);
        model.send(subqueue, newId);
      }
    }
  }

  private void receive(int most) {
    assertThat(queue.receive(most)).isEqualTo(model.receive(most));
  }

  /** The model does not see this command. */
  private void undoCommand(String newId) {
    UnitOfWorkSavepoint savepoint = queue.mark();
    withOne(true, queue::ack, id -> {});
    withOne(false, queue::cancel, id -> {});
    queue.send(anySubqueue(), newId);
    savepoint.rollback();
  }

  private void withOne(boolean leased, Consumer<String> inQueue, Consumer<String> inModel) {
    List<String> ids = model.ids(leased);
    if (!ids.isEmpty()) {
      inQueue.andThen(inModel).accept(pick(ids));
    }
  }

  private Subqueue anySubqueue() {
    return new Subqueue(pick(PRIORITIES), pick(KEYS));
  }

  private <T> T pick(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }
}

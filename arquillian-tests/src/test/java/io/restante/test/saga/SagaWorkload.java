package io.restante.test.saga;

import static io.restante.test.saga.RestSaga.steps;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.durability.Clients;
import io.restante.test.durability.Retries;
import io.restante.test.durability.Workload;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Pace;
import io.restante.test.harness.Reply;
import io.restante.test.queue.RestQueue;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Eight callers begin sagas with 20 steps and cancel them. Afterwards, each saga has sent all of
 * its undo messages in order, or none.
 */
public final class SagaWorkload implements Workload {
  private static final int CALLERS = 8;
  private static final int STEPS = 20;

  private final TestDomain domain;
  private final RestQueue queue;
  private final Clients callers = new Clients();
  private final Queue<RestSaga> begun = new ConcurrentLinkedQueue<>();
  private final Set<RestSaga> answered = ConcurrentHashMap.newKeySet();

  public SagaWorkload(OwnServer own) {
    domain = TestDomain.newDomain(own.admin(0));
    queue = RestQueue.in(domain, Map.of("maxStoredMessages", 10_000_000));
  }

  /** Starts no caller yet. Each kill gets new ones, because the callers do not retry. */
  @Override
  public void start() {}

  @Override
  public void awaitProgress() {
    int enough = answered.size() + CALLERS;
    for (int i = 0; i < CALLERS; i++) {
      callers.start(this::cancelUntilKilled);
    }
    callers.await(() -> answered.size() >= enough);
  }

  @Override
  public void verify() {
    callers.finish();

    Map<String, List<String>> sent =
        queue.drain().stream().collect(groupingBy(id -> id.substring(0, id.indexOf('@'))));
    for (RestSaga saga : begun) {
      boolean cancelled = saga.status().equals("CANCELLED 3");
      List<String> all =
          IntStream.range(0, STEPS).mapToObj(i -> saga.name() + "@undo-" + (STEPS - i)).toList();
      assertThat(sent.getOrDefault(saga.name(), List.of())).isEqualTo(cancelled ? all : List.of());
      assertThat(cancelled || !answered.contains(saga)).as("the answer stays true").isTrue();
    }
  }

  @Override
  public void close() {
    callers.close();
  }

  private void cancelUntilKilled() {
    while (callers.areRunning()) {
      RestSaga saga = RestSaga.named(domain, TestDomain.unique("order"));
      if (!succeeds(201, () -> saga.put(0, steps(queue, 1, STEPS / 2)))
          || !succeeds(200, () -> saga.put(1, steps(queue, STEPS / 2 + 1, STEPS)))) {
        return;
      }
      begun.add(saga);
      if (!succeeds(200, () -> saga.end("cancel", 2))) {
        return;
      }
      answered.add(saga);
      Pace.pause();
    }
  }

  /** Returns false if a kill left the request undecided. Any other refusal fails the test. */
  private static boolean succeeds(int status, Supplier<Reply> request) {
    try {
      Reply reply = request.get();
      if (!Retries.isDecided(reply)) {
        return false;
      }
      reply.expect(status);
      return true;
    } catch (UncheckedIOException killed) {
      return false;
    }
  }
}

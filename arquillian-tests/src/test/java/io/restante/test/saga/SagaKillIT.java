package io.restante.test.saga;

import static io.restante.test.saga.RestSaga.steps;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.FaultServer;
import io.restante.test.harness.OnFaultServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Soak;
import io.restante.test.harness.Together;
import io.restante.test.queue.RestQueue;
import io.restante.test.request.Refusals;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Kills the database and the node while sagas with 20 steps are cancelled, and raises revisions
 * after a restore.
 */
@OnFaultServer
class SagaKillIT {
  private static final int KILLS = Soak.size(2, 10);
  private static final int THREADS = 4;
  private static final int SAGAS = 60;
  private static final int STEPS = 20;

  private final OwnServer own = FaultServer.running();
  private final TestDomain domain = TestDomain.newDomain(own.admin(0));
  private final RestQueue queue = RestQueue.in(domain, Map.of());

  @Test
  void cancellationSendsAllUndoMessagesInOrderOrNone() {
    for (int round = 0; round < KILLS; round++) {
      List<RestSaga> sagas = Together.call(SAGAS, i -> begin());
      cancelUntilKilled(sagas, round % 2 == 0);

      List<String> sent = queue.drain();
      for (RestSaga saga : sagas) {
        List<String> all =
            IntStream.range(0, STEPS).mapToObj(i -> saga.name() + "@undo-" + (STEPS - i)).toList();
        assertThat(sent.stream().filter(all::contains).toList())
            .isEqualTo(saga.status().equals("CANCELLED 3") ? all : List.of());
      }
    }
  }

  @Test
  void revisionsFromBeforeARestoreAreRefused() {
    RestSaga saga = begin();

    domain.admin().post("/admin/restored", Map.of("skip", 100)).expect(200);

    Refusals.require(saga.end("complete", 2), 409, "REVISION_CONFLICT");
    saga.end("complete", 102).expect(200);
  }

  private RestSaga begin() {
    RestSaga saga = RestSaga.named(domain, TestDomain.unique("order"));
    saga.put(0, steps(queue, 1, STEPS / 2)).expect(201);
    saga.put(1, steps(queue, STEPS / 2 + 1, STEPS)).expect(200);
    return saga;
  }

  /** One of the callers kills, while the others go on. Each stops at its first failure. */
  private void cancelUntilKilled(List<RestSaga> sagas, boolean database) {
    List<RestSaga> answered = new CopyOnWriteArrayList<>();
    Runnable kill = database ? own.database()::kill : own.node(0)::kill;
    Together.call(
        THREADS,
        thread -> {
          for (int i = thread; i < SAGAS && cancel(sagas.get(i)); i += THREADS) {
            answered.add(sagas.get(i));
            if (i == 2 * THREADS) {
              kill.run();
            }
          }
          return null;
        });
    if (database) {
      own.database().start();
    } else {
      own.node(0).start();
    }
    own.node(0).awaitReady();
    assertThat(answered)
        .hasSizeBetween(3, SAGAS - 1)
        .allMatch(saga -> saga.status().equals("CANCELLED 3"));
  }

  private static boolean cancel(RestSaga saga) {
    try {
      return saga.end("cancel", 2).status() == 200;
    } catch (UncheckedIOException killed) {
      return false;
    }
  }
}

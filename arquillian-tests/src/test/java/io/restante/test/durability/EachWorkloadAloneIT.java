package io.restante.test.durability;

import io.restante.test.atomic.AtomicWorkload;
import io.restante.test.client.worker.WorkerWorkload;
import io.restante.test.failover.AmqpWorkload;
import io.restante.test.harness.FaultServer;
import io.restante.test.harness.OnFaultServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Soak;
import io.restante.test.inbox.InboxWorkload;
import io.restante.test.saga.SagaWorkload;
import io.restante.test.topic.GroupWorkload;
import io.restante.test.topic.TopicWorkload;
import io.restante.test.transfer.MoveWorkload;
import java.io.IOException;
import java.sql.SQLException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The long forms of the workloads. Each has the server to itself, and meets many kills. */
@OnFaultServer
@Isolated
@Tag("soak")
class EachWorkloadAloneIT {

  private final OwnServer own = FaultServer.running();

  @Test
  void eachInputOfAtomicCommandsIsCountedOnce() throws IOException, SQLException {
    killDuring(new AtomicWorkload(own.admin(0)), 20);
  }

  @Test
  void eachEffectOfAWorkerHappensOnce() throws IOException, SQLException {
    killDuring(new WorkerWorkload(own, 5_000), 2);
  }

  @Test
  void eachOrderIsBookedOnce() throws IOException, SQLException {
    killDuring(new InboxWorkload(own), 10);
  }

  static IntStream topics() {
    return IntStream.range(0, Soak.repeats(1, 50));
  }

  @ParameterizedTest
  @MethodSource("topics")
  void eachEventIsStoredOnce() throws IOException, SQLException {
    killDuring(new TopicWorkload(own), 2);
  }

  @Test
  void eachSagaSendsAllUndoMessagesOrNone() throws IOException, SQLException {
    killDuring(new SagaWorkload(own), 10);
  }

  @Test
  void eachGroupFinishesEachOfItsEventsOnce() throws IOException, SQLException {
    killDuring(new GroupWorkload(own), 20);
  }

  @Test
  void eachMovedDeadLetterArrivesOnce() throws IOException, SQLException {
    killDuring(new MoveWorkload(own), 4);
  }

  @Test
  void eachOrderOfAmqpClientsIsShippedOnce() throws IOException, SQLException {
    killDuring(new AmqpWorkload(own), 10);
  }

  /** Kills the database and the node in turn. */
  private void killDuring(Workload workload, int kills) throws IOException, SQLException {
    try (workload) {
      workload.start();
      for (int i = 0; i < Soak.repeats(2, kills); i++) {
        Crash crash = i % 2 == 0 ? Crash.DATABASE : Crash.SERVER;
        workload.awaitProgress();
        crash.kill(own);
        crash.recover(own);
      }
      workload.verify();
    }
  }
}

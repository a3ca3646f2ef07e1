package io.restante.test.client.outbox;

import io.restante.server.EmbeddedMariaDb;
import io.restante.server.WildFlyServer;
import io.restante.test.harness.FaultServer;
import io.restante.test.harness.OnFaultServer;
import io.restante.test.harness.Soak;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Applications that send while they, their database or the server are killed. */
@OnFaultServer
@Isolated
class OutboxKillIT {
  private static EmbeddedMariaDb mariaDb;

  @TempDir private Path directory;

  @BeforeAll
  static void startDatabase(@TempDir Path data) {
    mariaDb = ApplicationDatabase.startMariaDb(data);
  }

  @AfterAll
  static void stopDatabase() {
    mariaDb.kill();
  }

  @Test
  void aKilledApplicationOnAFileLosesNothing() throws Exception {
    killSenders(ApplicationDatabase.fileIn(directory), 1);
  }

  @Test
  void aKilledApplicationOnMariaDbLosesNothing() throws Exception {
    killSenders(ApplicationDatabase.emptyIn(mariaDb), 1);
  }

  @Test
  void theSecondProcessReplacesAKilledSender() throws Exception {
    killSenders(ApplicationDatabase.emptyIn(mariaDb), 2);
  }

  @Test
  @Tag("system")
  void anApplicationContinuesAfterKillsOfItsDatabaseAndOfTheServer() throws Exception {
    try (Application application =
        new Application(ApplicationDatabase.emptyIn(mariaDb), directory)) {
      application.startProcess();
      application.awaitMore("transferred", 20);
      mariaDb.kill();
      application.awaitMore("failed", 1);
      mariaDb.start();
      application.awaitMore("transferred", 20);

      WildFlyServer node = FaultServer.running().node(0);
      node.kill();
      application.awaitMore("unavailable", 1);
      application.awaitMore("message", 20);
      node.start().awaitReady();
      application.awaitMore("transferred", 20);
      application.assertEachCommitArrivedOnceInOrder();
    }
  }

  private void killSenders(ApplicationDatabase database, int processes) throws Exception {
    try (Application application = new Application(database, directory)) {
      for (int i = 1; i < processes; i++) {
        application.startProcess();
      }
      do {
        application.startProcess();
        application.awaitMore("event", Soak.size(20, 400));
        application.killSender();
      } while (application.confirmed() < Soak.size(20, 10_000));
      if (processes > 1) {
        application.awaitMore("transferred", 1);
      }
      application.assertEachCommitArrivedOnceInOrder();
    }
  }
}

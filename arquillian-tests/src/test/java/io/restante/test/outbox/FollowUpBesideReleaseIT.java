package io.restante.test.outbox;

import io.restante.test.compatibility.Baseline;
import io.restante.test.compatibility.ReleasedBuild;
import io.restante.test.harness.Management;
import io.restante.test.harness.OnOwnServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.TestPaths;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Release 6 has one message for each event, and this build has one for each batch. */
@OnOwnServer
@Isolated
@Tag("system")
class FollowUpBesideReleaseIT {
  private static final List<String> QUEUES = List.of("restante.ack", "restante.webhook");

  @Test
  void workIsDoneBesideTheReleaseAndAfterAChangeInEachDirection() throws Exception {
    Path release = ReleasedBuild.ear(new Baseline("e6e9647f"));
    try (OwnServer own =
            OwnServer.builder()
                .nodes(2)
                .environment("RESTANTE_WEBHOOK_ALLOWED_HOSTS", "127.0.0.1")
                .ear(0, release)
                .start();
        FollowUpBooks books = new FollowUpBooks(own)) {
      for (int node = 0; node < own.size(); node++) {
        books.begin(node);
        books.letEnvelopesExpire();
        books.verify();
      }
      own.node(1).stop();

      replaceWithMessagesInTheBroker(own, books, TestPaths.ear());
      books.verify();

      replaceWithMessagesInTheBroker(own, books, release);
      books.verifyAfterTimeouts();
    }
  }

  private static void replaceWithMessagesInTheBroker(OwnServer own, FollowUpBooks books, Path ear) {
    try (Management management = own.management(0)) {
      QUEUES.forEach(queue -> management.switchJmsQueue("pause", queue));
      books.begin(0);
      books.awaitPublished();
      own.undeploy(0);
      own.deploy(0, ear);
      books.letEnvelopesExpire();
      QUEUES.forEach(queue -> management.switchJmsQueue("resume", queue));
    }
  }
}

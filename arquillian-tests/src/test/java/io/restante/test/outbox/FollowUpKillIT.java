package io.restante.test.outbox;

import io.restante.server.Directories;
import io.restante.test.harness.FaultServer;
import io.restante.test.harness.Hold;
import io.restante.test.harness.Management;
import io.restante.test.harness.OnFaultServer;
import io.restante.test.harness.OwnServer;
import java.nio.file.Path;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Receipts, wake-ups and expiry are done, although the node or the database dies in their batches.
 */
@OnFaultServer
@Isolated
class FollowUpKillIT {
  private static final String RULE =
      """
      RULE hold before the commit of %1$s
      CLASS %1$s
      METHOD %2$s
      AT EXIT
      IF incrementCounter("%1$s") == 1
      DO %3$s
      ENDRULE
      """;

  private final OwnServer own = FaultServer.running();

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void killOfTheNodeLosesNothing(boolean losesJournal, @TempDir Path directory)
      throws SQLException {
    try (FollowUpBooks books = new FollowUpBooks(own)) {
      Hold hold = new Hold(directory);
      try (Management management = own.management(0)) {
        FaultServer.rules()
            .add(
                RULE.formatted(
                        "io.restante.delivery.webhook.WebhookDelivery", "store", hold.action())
                    + RULE.formatted(
                        "io.restante.mailbox.administration.ExpireCommand",
                        "execute",
                        hold.action()));
        management.switchJmsQueue("pause", "restante.ack");
        books.begin(0);
        hold.awaitThreads(1);
        books.letEnvelopesExpire();
        hold.awaitThreads(2);
        if (!losesJournal) {
          management.switchJmsQueue("resume", "restante.ack");
        }
      } finally {
        own.node(0).kill();
      }
      if (losesJournal) {
        Directories.delete(own.node(0).dataDirectory().resolve("activemq"));
      }
      own.node(0).start().awaitReady();

      books.verifyAfterTimeouts();
    }
  }

  @Test
  void killOfTheDatabaseLosesNothing() throws SQLException {
    try (FollowUpBooks books = new FollowUpBooks(own);
        Management management = own.management(0)) {
      management.switchJmsQueue("pause", "restante.ack");
      books.begin(0);
      books.letEnvelopesExpire();
      books.awaitFirstCall();
      management.switchJmsQueue("resume", "restante.ack");

      own.database().kill();
      own.database().start();
      own.node(0).awaitReady();

      books.verifyAfterTimeouts();
    }
  }
}

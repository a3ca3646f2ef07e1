package io.restante.test.durability;

import io.restante.test.harness.FaultServer;
import io.restante.test.harness.HeldMoment;
import io.restante.test.harness.OnFaultServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.inbox.InboxMoments;
import io.restante.test.mailbox.DiscardMoment;
import io.restante.test.outbox.OutboxMoments;
import io.restante.test.pipeline.QueueRehearsal;
import io.restante.test.retention.RetentionMoment;
import java.nio.file.Path;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Kills of the node while threads wait at chosen moments. Queues and the outbox each have two
 * moments that hold the same thread, so there are two kills.
 */
@OnFaultServer
@Isolated
class SharedKillsIT {
  private final OwnServer own = FaultServer.running();
  @TempDir private Path directory;

  @Test
  void unfinishedRetentionInboxOutboxAndQueueWorkHappensOnce() throws SQLException {
    QueueRehearsal batch = QueueRehearsal.ofBatch(own, directory);
    try (RetentionMoment retention = new RetentionMoment(own);
        InboxMoments inbox = new InboxMoments(own, directory)) {
      HeldMoment.killAt(
          retention, inbox, OutboxMoments.inFlight(own, directory), batch.beforeCommit());
    }
    batch.requireOwnQueueUnchanged();
  }

  @Test
  void committedBatchIsRepeatedAndEventsSurviveTheLossOfTheBrokersJournal() throws SQLException {
    QueueRehearsal batch = QueueRehearsal.ofBatch(own, directory);
    HeldMoment.killAt(
        new DiscardMoment(own, directory),
        OutboxMoments.withLostJournal(own, directory),
        batch.afterCommit());
    batch.requireOwnQueueUnchanged();
  }
}

package io.restante.test.pipeline;

import io.restante.test.harness.FaultServer;
import io.restante.test.harness.HeldMoment;
import io.restante.test.harness.OnFaultServer;
import java.nio.file.Path;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A server that is interrupted in each kind of transaction of a queue. The whole transaction is
 * stored or nothing, and a client that repeats its request gets the outcome.
 *
 * <p>The server is killed before and after the commit. At the statements, it loses its connection:
 * the database rolls back as after a kill, and no restart is needed. {@code SharedKillsIT} has the
 * short form.
 */
@OnFaultServer
@Isolated
@Tag("soak")
class QueueKillIT {
  @ParameterizedTest
  @EnumSource
  void transactionIsStoredCompletelyOrNotAtAll(QueueTransaction deed, @TempDir Path directory)
      throws SQLException {
    QueueRehearsal rehearsal = new QueueRehearsal(FaultServer.running(), directory, deed);
    rehearsal.disconnectAtEachStatement();
    HeldMoment.killAt(rehearsal.beforeCommit());
    HeldMoment.killAt(rehearsal.afterCommit());
    rehearsal.requireOwnQueueUnchanged();
  }
}

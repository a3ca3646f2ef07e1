package io.restante.test.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.FaultServer;
import io.restante.test.harness.HeldMoment;
import io.restante.test.harness.Hold;
import io.restante.test.harness.Management;
import io.restante.test.harness.OnFaultServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.start.Timers;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each job has one report, although the node dies after, in and before its transaction. */
@OnFaultServer
class ReportKillIT implements HeldMoment {
  private static final String RULE =
      """
      RULE hold before the commit of reports
      CLASS io.restante.engine.outbox.Outbox
      METHOD done(java.util.SortedSet, java.time.Instant)
      AT EXIT
      IF NOT $1.isEmpty()
      DO %s
      ENDRULE
      """;

  private final OwnServer own = FaultServer.running();
  private final ReportedJobs jobs = ReportedJobs.in(TestDomain.newDomain(own.admin(0)), Map.of());
  @TempDir private Path directory;

  @Test
  void eachJobHasOneReportAfterAKill() throws SQLException {
    HeldMoment.killAt(this);
  }

  @Override
  public void reach() {
    jobs.complete("stored");
    awaitDone(1);
    Hold hold = new Hold(directory);
    FaultServer.rules().add(RULE.formatted(hold.action()));
    jobs.complete("held");
    await().atMost(ReportedJobs.LIMIT).until(() -> hold.threads() > 0);
    jobs.complete("behind");
  }

  /** Lets the two minutes of the published events pass. */
  @Override
  public void whileDown() {
    own.executeBesideTheNodes(
        "UPDATE outbox SET available_at = available_at - INTERVAL 3 MINUTE"
            + " WHERE event_type = 'REPORT' AND finished_at IS NULL");
  }

  @Override
  public void verify() {
    try (Management management = own.management(0)) {
      Timers.trigger(management, "reconcile outbox events");
    }
    awaitDone(3);
    assertThat(jobs.takeIds(3)).containsExactlyInAnyOrder("stored", "held", "behind");
  }

  private void awaitDone(long events) {
    await()
        .atMost(ReportedJobs.LIMIT)
        .until(() -> own.queryNumber(jobs.countEvents("o.state = 'DONE'")) == events);
  }
}

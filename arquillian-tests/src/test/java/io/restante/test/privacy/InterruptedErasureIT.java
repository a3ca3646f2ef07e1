package io.restante.test.privacy;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.FaultServer;
import io.restante.test.harness.Hold;
import io.restante.test.harness.OnFaultServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.retention.Changes;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Erasures beside a kill, and beside a request that stalls. */
@OnFaultServer
class InterruptedErasureIT {
  private static final String RULE =
      """
      RULE erasure at %1$s %2$s
      CLASS io.restante.%1$s
      METHOD %2$s
      AT %3$s
      IF %4$s
      DO %5$s
      ENDRULE
      """;

  private final OwnServer own = FaultServer.running();
  private final TestDomain fixture = TestDomain.newDomain(own.admin(0));
  private final RestClient admin = fixture.admin();

  @TempDir private Path directory;

  @Test
  void erasuresAtEachStepFinishAfterAKill() throws SQLException {
    MarkedDevice withoutAnswers = new MarkedDevice(fixture).used();
    MarkedDevice halfEmpty = new MarkedDevice(fixture).used();
    MarkedDevice disabled = new MarkedDevice(fixture).used();
    Changes.submit(halfEmpty.mailbox, halfEmpty.mail, 1_200, Map.of());
    Hold hold = new Hold(directory);
    long mailboxId =
        own.queryNumber(
            "SELECT mailbox_id FROM device WHERE name = '%s'".formatted(halfEmpty.name));
    addRule(
        "mailbox.store.MailboxContentEraser",
        "eraseFullBatch",
        "ENTRY",
        "$1 == %d AND incrementCounter(\"%s\") > 1".formatted(mailboxId, halfEmpty.name),
        "return true");
    addRule("mailbox.erasure.ErasureSteps", "erasePrincipals", "EXIT", "TRUE", hold.action());
    try {
      admin.delete(halfEmpty.path).expect(202);
      admin.delete(withoutAnswers.path).expect(202);
      hold.awaitThreads(1);
      admin.delete(disabled.path).expect(202);
      assertThat(halfEmpty.mailbox.counter("pendingCount")).isEqualTo(701);
      halfEmpty.mailbox.requireConsistent();
    } finally {
      own.node(0).kill();
    }

    own.node(0).start().awaitReady();

    for (MarkedDevice device : List.of(withoutAnswers, halfEmpty, disabled)) {
      device.awaitErased();
      device.requireOnlyAudited(own.openDatabase());
    }
  }

  @Test
  void drainThatStallsAfterItsGrantCheckGetsNoMailOfTheNewDevice() {
    MarkedDevice device = new MarkedDevice(fixture);
    Hold hold = new Hold(directory);
    addRule(
        "mailbox.service.EnvelopeCommands",
        "receiverEntry",
        "INVOKE java.util.function.Function.apply",
        "flag(\"%s\")".formatted(device.name),
        hold.until(device.name));
    CompletableFuture<Reply> drain =
        device.client.sendAsync("POST", device.mailbox.path() + "/drain", null);
    hold.awaitThreads(1);
    admin.delete(device.path).expect(202);
    device.awaitErased();
    device.enrol(admin).expect(201);
    device.mailbox.submit("new").expect(201);

    addRule(
        "mailbox.service.MailboxService",
        "get",
        "ENTRY",
        "TRUE",
        "signalWake(\"%s\")".formatted(device.name));
    device.mailbox.get().expect(200);

    drain.join().expect(404);
    assertThat(device.mailbox.pendingIds()).containsExactly("new");
  }

  private static void addRule(
      String type, String method, String place, String condition, String action) {
    FaultServer.rules().add(RULE.formatted(type, method, place, condition, action));
  }
}

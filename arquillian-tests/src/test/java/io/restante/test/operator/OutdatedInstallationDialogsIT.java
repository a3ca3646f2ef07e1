package io.restante.test.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.decision.StuckCommit;
import io.restante.test.fixture.AmqpClient;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.Dispatch;
import io.restante.test.harness.TestServer;
import io.restante.test.jms.Application;
import io.restante.test.outbox.DeadEvent;
import io.restante.test.queue.RestQueue;
import io.restante.test.request.Rows;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Does for the dialogs of the installation what {@link OutdatedDialogsIT} does for resources. */
class OutdatedInstallationDialogsIT extends BrowserCase {

  @AfterEach
  void leaveTheServerRunning() {
    StuckCommit.delete();
    Dispatch.forceRunning(domain.admin());
    Dispatch.awaitOnNode(TestServer.rootUri(), "RUNNING");
  }

  @Test
  @DialogCase(function = "installation.pauseDispatch", buttons = "Pause installation")
  void secondPauseKeepsTheFirst() {
    open("health").begin(tab.head(), "Pause installation");
    Dispatch.pause(domain.admin());
    String since = domain.admin().get("/admin/dispatch").text("since");

    tab.submitAccepted();

    assertThat(Dispatch.state(domain.admin())).isEqualTo("PAUSED");
    assertThat(domain.admin().get("/admin/dispatch").text("since")).isEqualTo(since);
  }

  @Test
  @DialogCase(function = "installation.resumeDispatch", buttons = "Resume installation")
  void resumeIsRefusedAfterARestore() {
    Dispatch.pause(domain.admin());
    open("queues").begin(tab.main(), "Resume installation");
    loseCommits();

    tab.submitRefused("CONFLICT");

    assertThat(Dispatch.state(domain.admin())).isEqualTo("RESTORED");
  }

  @Test
  @DialogCase(function = "installation.confirmRestore", buttons = "Confirm the restore")
  void secondConfirmationOfARestoreOnlyRaisesTheSequencesAgain() {
    RestQueue queue = queue("a", Map.of());
    queue.enqueue("m1").expect(201);
    loseCommits();
    open("queues").begin(tab.main(), "Confirm the restore").fill("Raise sequences by", "5");
    domain.admin().post("/admin/restored", Map.of("skip", 1)).expect(200);
    long lastSequence = queue.counter("lastSequence");

    tab.submitAccepted();

    assertThat(Dispatch.state(domain.admin())).isEqualTo("PAUSED");
    assertThat(queue.counter("lastSequence")).isEqualTo(lastSequence + 5);
    assertThat(queue.state("m1")).isEqualTo("READY");
  }

  @Test
  @DialogCase(function = "installation.retryOutboxEvent", buttons = "Retry")
  void secondRetryOfAnOutboxEventIsRefused() {
    long event = DeadEvent.store();
    open("dead-letters?of=outbox")
        .main()
        .locator("button[title='Retry the outbox event " + event + "']")
        .click();
    domain.admin().post("/admin/outbox/" + event + "/retry", null).expect(204);

    tab.submitRefused("CONFLICT");
  }

  @Test
  @DialogCase(function = "installation.closeConnection", buttons = "Close connection")
  void clientThatHasConnectedAgainKeepsItsConnection() {
    RestQueue queue = queue("a", Map.of());
    queue.enqueue("m1").expect(201);
    TestPrincipal consumer = domain.principalWith("queue:consume");
    String name = consumer.client().get("/whoami").text("name");
    try (AmqpClient first = new AmqpClient(consumer.token())) {
      first.hold(queue);
      open("health").begin(tab.row(name), "Close connection");
    }
    try (AmqpClient second = new AmqpClient(consumer.token())) {
      second.hold(queue);

      tab.submitRefused("NOT_FOUND");

      assertThat(second.listed()).isPresent();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"Finish", "Abort"})
  @DialogCase(
      function = "installation.endCommit",
      buttons = {"Finish", "Abort"})
  void endOfACommitThatHasEndedLeavesTheNextOne(String button) {
    String seen = commitInDoubt();
    open("health").begin(tab.row("java:/<b>Gone</b>"), button).says(seen);
    domain.admin().post("/admin/commits/" + seen + "/abort", null).expect(204);
    String next = commitInDoubt();

    tab.submitRefused("NOT_FOUND");

    assertThat(domain.admin().get("/admin/commits").text()).contains(next);
  }

  private String commitInDoubt() {
    String id = StuckCommit.store();
    Application.patiently().until(() -> domain.admin().get("/admin/commits").text().contains(id));
    return id;
  }

  private static void loseCommits() {
    Rows.change("UPDATE installation SET beat = 0");
    Dispatch.awaitOnNode(TestServer.rootUri(), "RESTORED");
  }
}

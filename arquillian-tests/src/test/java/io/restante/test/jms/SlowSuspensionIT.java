package io.restante.test.jms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.JmsServer;
import io.restante.test.harness.MachineSpeed;
import io.restante.test.harness.OnJmsServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Reply;
import io.restante.test.queue.RestQueue;
import io.restante.test.webhook.EventStream;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/**
 * A suspension first waits for running deliveries. In this time, the server still takes requests.
 */
@OnJmsServer
class SlowSuspensionIT {
  private final OwnServer own = JmsServer.running();

  @Test
  void serverResumesAfterADeploymentWithAWrongActivation() {
    try (Application refused = Application.on(own).bean("maxSession=many")) {
      assertThatThrownBy(refused::deploy).hasMessageContaining("maxSession");
    }
    try (Application application = Application.on(own).bean().deploy()) {
      application.manage("suspend");
      application.manage("resume");

      application.awaitState(application.send("resumed"), "ACKED");
    }
  }

  @Test
  void waitsEndWhileABeanStillWorks() throws Exception {
    long limit = MachineSpeed.scale(Duration.ofSeconds(2)).toMillis();
    TestDomain domain = TestDomain.newDomain(own.admin(0));
    RestQueue queue = RestQueue.in(domain, Map.of());
    try (Application application = Application.on(own).bean().deploy();
        EventStream stream =
            EventStream.open(own.baseUri(0), domain.mailbox().path(), own.adminToken())) {
      CompletableFuture<Reply> earlier = queue.receiveAsync(Map.of("waitSeconds", 25));
      String held = application.send("hold");
      application.awaitGate(held);

      CompletableFuture<?> suspension =
          CompletableFuture.runAsync(() -> application.manage("suspend"));
      try {
        Application.patiently()
            .until(() -> own.admin(0).get("/admin/beans").json().findValue("source") == null);
        assertThat(RestQueue.deliveries(earlier.get(limit, TimeUnit.MILLISECONDS))).isEmpty();
        queue.receiveAsync(Map.of("waitSeconds", 25)).get(limit, TimeUnit.MILLISECONDS).expect(200);
        await().atMost(Duration.ofMillis(limit)).until(() -> !stream.isOpen());
      } finally {
        application.open(held);
        suspension.get(2, TimeUnit.MINUTES);
        application.manage("resume");
      }
      application.awaitState(held, "ACKED");
    }
  }
}

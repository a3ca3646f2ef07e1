package io.restante.test.transfer.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Metrics;
import io.restante.test.harness.ServerLog;
import io.restante.test.harness.TestServer;
import io.restante.test.proxy.FaultProxy;
import io.restante.test.proxy.TestCertificate;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;

/**
 * The base of tests in which the shared server is its own peer, behind a proxy. After each test,
 * the log, the metrics and the errors must contain no secret.
 */
abstract class PeerCase {
  private final ServerLog log = ServerLog.fromNow();
  private final TestDomain targetDomain = TestDomain.newDomain();
  private final List<String> shown = new ArrayList<>();

  final TestDomain sourceDomain = TestDomain.newDomain();
  final Transfer transfer;
  FaultProxy proxy;
  PeerSettings peer;

  PeerCase() {
    this(Transfer.COMPETING);
  }

  PeerCase(String ordering) {
    transfer = new Transfer(sourceDomain, targetDomain, ordering, 60);
  }

  void connect(FaultProxy started) {
    proxy = started;
    peer = PeerSettings.of(TestServer.settings(), proxy.uri(), targetDomain);
  }

  /** Sends two messages in one batch. Returns the code with which the forward backs off. */
  String codeOfFirstBatch() {
    transfer.send(2);
    transfer.forwardTo(peer);
    JsonNode failing = transfer.awaitFailing();
    shown.add(failing.toString());
    shown.add(Metrics.all(TestServer.process()));
    assertThat(transfer.source().counter("storedMessages")).isEqualTo(2);
    assertThat(transfer.source().counter("deadLetterMessages")).isZero();
    assertThat(transfer.target().counter("storedMessages")).isZero();
    return failing.path("code").asText();
  }

  void requireRecovery() {
    transfer.requireDelivered();
    await().until(() -> !transfer.failing().isObject());
  }

  @AfterEach
  void requireNoSecretIsShown() {
    transfer.close();
    TestServer.resetClock();
    peer.close();
    proxy.close();
    shown.addAll(log.lines());
    assertThat(shown)
        .noneMatch(text -> text.contains(peer.token()) || text.contains(TestCertificate.PASSWORD));
  }
}

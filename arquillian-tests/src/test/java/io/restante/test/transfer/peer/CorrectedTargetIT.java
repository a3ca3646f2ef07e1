package io.restante.test.transfer.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.harness.TestServer;
import io.restante.test.proxy.DeadEndpoint;
import io.restante.test.proxy.Fault;
import io.restante.test.proxy.FaultProxy;
import io.restante.test.queue.RestQueue;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A change of the target after failed batches. Only a message that may have arrived is in doubt.
 */
@Tag("slow")
class CorrectedTargetIT extends PeerCase {
  private final RestQueue source = transfer.source();

  @BeforeEach
  void startProxy() throws IOException {
    connect(FaultProxy.to(TestServer.baseUri()));
  }

  @Test
  void refusedConnectionCausesNoDoubt() throws IOException {
    try (DeadEndpoint wrong = DeadEndpoint.refusing()) {
      peer.set("url", wrong.url()).apply();
      assertThat(codeOfFirstBatch()).isEqualTo("CONNECT_FAILED");

      correctTarget();

      requireRecovery();
    }
  }

  @Test
  void refusedTokenCausesNoDoubt() {
    peer.set("token", peer.token() + "wrong").apply();
    assertThat(codeOfFirstBatch()).isEqualTo("UNAUTHENTICATED");

    correctTarget();

    requireRecovery();
  }

  @Test
  void doubtAfterABrokenConnectionOutlastsALaterRefusal() {
    proxy.next(Fault.CUT_BEFORE_REQUEST);
    proxy.always(Fault.answer(404, ""));
    transfer.send(1);
    transfer.forwardTo(peer);
    await()
        .atMost(Transfer.LIMIT)
        .until(() -> transfer.failing().path("code").asText().equals("HTTP_404"));

    correctTarget();

    await().atMost(Transfer.LIMIT).until(() -> source.state("m0").equals("DEAD_LETTERED"));
    assertThat(source.inspect("m0").text("reason")).isEqualTo("IN_DOUBT");
  }

  private void correctTarget() {
    RestQueue target = transfer.target();
    source
        .caller()
        .put(source.path() + "/forward", Map.of("domain", target.domain(), "queue", target.name()))
        .expect(200);
  }
}

package io.restante.test.transfer.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.harness.TestServer;
import io.restante.test.proxy.FaultProxy;
import io.restante.test.queue.RestQueue;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A peer takes the messages of a protected queue only if its own queue protects the same parts. */
@Tag("slow")
class ProtectedPeerIT extends PeerCase {
  private static final Map<String, ?> PARTS =
      Map.of("fields", List.of("/card"), "headers", List.of("pin"));

  @BeforeEach
  void startProxy() throws IOException {
    connect(FaultProxy.to(TestServer.baseUri()));
  }

  @Test
  void messagesWaitUntilThePeerProtectsAllParts() {
    RestQueue source = transfer.source();
    source.put(Map.of("protected", PARTS)).expect(200);
    transfer.target().put(Map.of("protected", Map.of("fields", List.of("/card")))).expect(200);
    transfer.send(2);

    transfer.forwardTo(
        peer,
        sourceDomain.principalWith("transfer:operate", "queue:consume", "protected:read").client());

    assertThat(transfer.awaitFailing().path("code").asText()).isEqualTo("CONFLICT");
    assertThat(transfer.target().counter("storedMessages")).isZero();
    assertThat(source.counter("deadLetterMessages")).isZero();
    transfer.target().put(Map.of("protected", PARTS)).expect(200);
    requireRecovery();
  }

  @Test
  void callerWithoutAGrantLearnsNothingAboutTheProtection() {
    Map<String, ?> item = RestQueue.message("m", Map.of("queue", transfer.source().name()));

    assertThat(
            sourceDomain
                .principalWith("queue:consume")
                .client()
                .post(
                    "/domains/" + sourceDomain.domain() + "/messages",
                    Map.of("items", List.of(item), "sourceProtection", PARTS))
                .expect(200)
                .json()
                .at("/items/0/problem/code")
                .asText())
        .isEqualTo("FORBIDDEN");
  }
}

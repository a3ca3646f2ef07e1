package io.restante.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.mailbox.PendingEnvelope;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ListenerMethodTest {
  private final List<String> payloads = new ArrayList<>();

  @Test
  void anEnvelopeOfAnUnknownKindIsAPayloadOnlyIfItHasABody() throws Exception {
    ListenerMethod listener =
        new ListenerMethod(this, getClass().getDeclaredMethod("listen", String.class), null);

    listener.call(ofUnknownKind(null));
    listener.call(ofUnknownKind("text".getBytes(UTF_8)));

    assertThat(payloads).containsExactly("text");
  }

  void listen(String payload) {
    payloads.add(payload);
  }

  private static PendingEnvelope ofUnknownKind(byte[] body) {
    return new PendingEnvelope("sender", "m", 1, null, Instant.EPOCH, null, 1, null, body);
  }
}

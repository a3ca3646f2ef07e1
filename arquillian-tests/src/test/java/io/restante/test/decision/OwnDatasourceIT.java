package io.restante.test.decision;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.decision.Ledger.Held;
import io.restante.test.queue.RestQueue;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The local commit of another datasource decides about the messages of its transaction. */
class OwnDatasourceIT extends OnH2 {
  @Test
  void messagesFollowTheRows() {
    RestQueue source = RestQueue.in(domain, Map.of("retryBaseMillis", 0));
    RestQueue replies = RestQueue.in(domain, Map.of());
    Ledger.enqueue(source, "m", "order");
    String steps = steps("receive %s;send %s reply", source, replies);

    ledger.hold(steps).abort();
    Held second = ledger.hold(steps);
    assertThat(replies.counter("storedMessages")).isZero();
    source.act("cancel", "m").expect(409);
    second.commit();

    Ledger.awaitEmpty(source);
    assertThat(source.inspect("m").json().path("attempts").asInt()).isEqualTo(2);
    assertThat(Ledger.take(replies)).containsExactly("reply");
  }
}

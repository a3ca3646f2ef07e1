package io.restante.test.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Metrics;
import io.restante.test.harness.OnTwoNodes;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.TwoNodes;
import io.restante.test.queue.RestQueue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Two nodes that forward the same queue. */
@OnTwoNodes
class ForwardOnTwoNodesIT extends ForwardCase {

  private final OwnServer nodes = TwoNodes.running();

  ForwardOnTwoNodesIT() {
    super(TwoNodes.running().admin(0));
  }

  @Test
  void bothNodesForwardAndEachMessageArrivesOnce() {
    double first = acknowledgedBy(0);
    double second = acknowledgedBy(1);
    List<String> sent = new ArrayList<>();
    forward(source, target).expect(201);

    eventually(
        () -> {
          for (int node = 0; node < 2; node++) {
            List<String> ids = ids(TestDomain.unique("m"), 100);
            sent.addAll(ids);
            source.as(nodes.admin(node)).enqueueAll(ids);
          }
          assertThat(acknowledgedBy(0)).isGreaterThan(first);
          assertThat(acknowledgedBy(1)).isGreaterThan(second);
        });

    awaitEmpty(source);
    assertThat(target.drain().stream().sorted()).isEqualTo(sent.stream().sorted().toList());
  }

  @Test
  void orderOfEachKeyIsKeptThroughABackOff() {
    List<String> keys = List.of("a", "b", "c");
    RestQueue from = RestQueue.in(paris, STRICT);
    RestQueue to =
        RestQueue.in(berlin, Map.of("ordering", "STRICT_PER_KEY", "maxStoredMessages", 20));
    forward(from, to).expect(201);
    for (int i = 0; i < 15; i++) {
      for (String key : keys) {
        from.as(nodes.admin(i % 2)).enqueueOrdered(key + i, key).expect(201);
      }
    }

    awaitFailing(from, "RESOURCE_EXHAUSTED");
    to.put(Map.of("maxStoredMessages", 100)).expect(200);

    awaitEmpty(from);
    List<String> arrived = to.drain();
    keys.forEach(
        key -> assertThat(arrived).filteredOn(id -> id.startsWith(key)).isEqualTo(ids(key, 15)));
  }

  /** Returns 0 before the first batch of a node, when the metric does not exist. */
  private double acknowledgedBy(int node) {
    return Metrics.all(nodes.node(node)).contains("restante_transfer_messages_total")
        ? Metrics.of(nodes.node(node), metricOf("ACKED"))
        : 0;
  }
}

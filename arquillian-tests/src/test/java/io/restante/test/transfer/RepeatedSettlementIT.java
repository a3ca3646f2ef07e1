package io.restante.test.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.harness.FaultServer;
import io.restante.test.harness.Metrics;
import io.restante.test.harness.OnFaultServer;
import io.restante.test.harness.ServerRules;
import org.junit.jupiter.api.Test;

/** A node that is overloaded when a forward settles its batch. */
@OnFaultServer
class RepeatedSettlementIT extends ForwardCase {
  private static final String OVERLOAD =
      """
      RULE overload %1$d
      CLASS io.restante.engine.pipeline.WritePipeline
      METHOD submit
      AT ENTRY
      IF $1.getClass().getName().endsWith("SettleBatchCommand")
          AND $1.toString().contains("%2$s")
          AND incrementCounter("overload %1$d") <= 3
      DO return $0.overloaded()
      ENDRULE
      """;

  RepeatedSettlementIT() {
    super(FaultServer.running().admin(0));
  }

  @Test
  void settlementIsRepeatedAndTheMessageLosesNoAttempt() {
    ServerRules rules = FaultServer.rules();
    rules.add(OVERLOAD.formatted(rules.nextNumber(), source.name()));
    double before = refusals();
    source.enqueue("m1").expect(201);

    forward(source, target).expect(201);

    awaitState(source, "m1", "ACKED");
    assertThat(target.drain()).containsExactly("m1");
    assertThat(refusals()).isGreaterThanOrEqualTo(before + 3);
  }

  private static double refusals() {
    return Metrics.ofPipeline(FaultServer.running().node(0), "queue", "overloads_total");
  }
}

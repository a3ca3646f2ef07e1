package io.restante.client.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.client.concurrent.Deadline;
import io.restante.client.lifecycle.Started;
import io.restante.client.mapper.PayloadMapper;
import io.restante.client.monitor.HandlerOutcome;
import io.restante.client.monitor.Listeners;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class LeasesTest {
  private final Leases leases =
      new Leases(
          new WorkerContext(
              null, new Listeners(), new Started(), "main/queues/orders", PayloadMapper.none()),
          1,
          null);

  @Test
  void aFailedAcknowledgementDoesNotWaitForABusyHandler() throws InterruptedException {
    Lease first = receive();
    leases.decide(first, HandlerOutcome.ACKNOWLEDGED, null);
    leases.handlerEnded();
    List<Leases.Decision> failed = leases.awaitDecisions();
    receive();
    leases.acksWaitForReceive(true);

    leases.repeat(failed);

    assertThat(leases.awaitDecisions()).extracting(Leases.Decision::lease).containsExactly(first);
  }

  private Lease receive() {
    Lease lease = new Lease("token", Deadline.in(Duration.ofHours(1)), Duration.ofHours(1));
    leases.add(List.of(lease));
    return lease;
  }
}

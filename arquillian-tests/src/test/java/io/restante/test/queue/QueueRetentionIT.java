package io.restante.test.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.contract.OwnResources;
import io.restante.test.harness.TestServer;
import io.restante.test.request.Rows;
import io.restante.test.start.Timers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * The retention of receipts and timers. {@link QueueContractsIT} tests the retention of messages.
 */
@ExtendWith(OwnResources.class)
class QueueRetentionIT {

  @Test
  void acknowledgedMessageHasNoTimerAfterItsLease(RestQueue queue) {
    queue.enqueue("m1").expect(201);
    assertThat(queue.result("ack", queue.take())).isEqualTo("ACKED");
    TestServer.advanceClock(Duration.ofMinutes(1));

    Timers.trigger("apply due transitions of messages");

    assertThat(
            Rows.count("SELECT COUNT(*) FROM queue_timer WHERE queue_id = ?", QueueRows.key(queue)))
        .isZero();
  }

  @Test
  void oldMessagesThatAreFinishedTogetherAreDeleted(RestQueue queue) {
    queue.enqueueAll(List.of("m1", "m2"));
    passRetention();
    List<RestQueue.Given> both = RestQueue.deliveries(queue.receive(Map.of("maxMessages", 2)));
    queue.settle("ack", both.get(0), both.get(1)).expect(200);

    passRetention();

    assertThat(QueueRows.count(queue, "TRUE")).isZero();
  }

  @Test
  void receiptsAreDeletedAfterADay(RestQueue queue) {
    queue.enqueueAll(List.of("m1", "m2"));
    Map<String, Object> request = Map.of("requestId", "r1");
    RestQueue.Given first = queue.take(request);
    assertThat(queue.take(request).fence()).isEqualTo(first.fence());
    assertThat(queue.result("ack", first)).isEqualTo("ACKED");
    TestServer.advanceClock(Duration.ofDays(1).plusMinutes(1));

    Timers.trigger("delete old receipts");

    assertThat(queue.take(request).messageId()).isEqualTo("m2");
  }

  private static void passRetention() {
    TestServer.advanceClock(Duration.ofDays(31));
    Timers.trigger("apply due transitions of messages");
  }
}

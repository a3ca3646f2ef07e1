package io.restante.test.subqueue;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Soak;
import io.restante.test.queue.RestQueue;
import io.restante.test.queue.RestQueue.Given;
import io.restante.test.request.Rows;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Large backlogs and many keys do not make a receive more expensive. */
@Tag("slow")
class LargeSubqueuesIT {
  private static final int RECEIVES = 20;

  private final TestDomain domain = TestDomain.newDomain();

  @Test
  void backlogOfOneKeyCostsLittle() {
    RestQueue reports = RestQueue.in(domain, Map.of());
    Sends.ofKey(reports, "acme", Soak.size(10_000, 99_000));
    reports.take();

    reports.enqueue("r-17", Map.of("fairnessKey", "globex")).expect(201);

    assertThat(Sends.ids(Sends.receive(reports, 2))).containsExactly("acme1", "r-17");
    assertThat(pagesOfAReceive(reports)).isLessThan(2 * pagesOfAReceive(withKeys(10, 1_000)));
    reports.caller().delete(reports.path() + "?force=true").expect(204);
  }

  @Test
  void manyKeysAndKeysAtTheirLimitCostLittle() {
    RestQueue few = withKeys(10, 1_000);
    RestQueue many = withKeys(10_000, 10_000);
    RestQueue limited =
        RestQueue.in(domain, Map.of("maxInFlightPerKey", 1, "maxInFlightMessages", 2_000));
    Sends.all(
        limited, "held", 2_000, i -> Map.of("fairnessKey", "held" + i % 1_000, "priority", 9));
    for (int page = 0; page < 10; page++) {
      assertThat(Sends.receive(limited, 100)).hasSize(100);
    }
    Sends.all(limited, "m", 1_000, i -> Map.of("fairnessKey", "k" + i % 10));

    long ofFew = pagesOfAReceive(few);

    assertThat(pagesOfAReceive(many)).isLessThan(2 * ofFew);
    assertThat(pagesOfAReceive(limited)).isLessThan(2 * ofFew);
    for (RestQueue queue : List.of(many, limited)) {
      queue.caller().delete(queue.path() + "?force=true").expect(204);
    }
  }

  private RestQueue withKeys(int keys, int messages) {
    RestQueue queue = RestQueue.in(domain, Map.of());
    Sends.all(queue, "m", messages, i -> Map.of("fairnessKey", "k" + i % keys));
    return queue;
  }

  /**
   * Returns the pages for a node that remembers nothing. The counter is that of the whole database,
   * so the lowest value has the least other work.
   */
  private static long pagesOfAReceive(RestQueue queue) {
    long least = Long.MAX_VALUE;
    for (int i = 0; i < RECEIVES; i++) {
      Rows.forgetQueues();
      long before = Rows.pagesRead();
      Given given = queue.take();
      least = Math.min(least, Rows.pagesRead() - before);
      queue.result("ack", given);
    }
    return least;
  }
}

package io.restante.artemis;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.monitoring.overview.OverviewFinding;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class UnconsumedQueuesTest {
  private final List<String> log = new ArrayList<>();
  private final UnconsumedQueues queues = new UnconsumedQueues(log::add);

  @Test
  void onlyAQueueWithMessagesAndNoConsumerIsAFinding() {
    assertThat(update(queue("empty", 0, 0), queue("read", 5, 1), queue("left", 3, 0)))
        .containsExactly(
            new OverviewFinding("WAITING_IN_ARTEMIS", "nodes/a", 3L, null, "left", log.get(0)));
  }

  @Test
  void warningRepeatsOnlyAfterTheQueueWasEmpty() {
    assertThat(update(queue("polled", 3, 0))).hasSize(1);
    assertThat(update(queue("polled", 3, 1))).isEmpty();
    assertThat(update(queue("polled", 2, 0))).hasSize(1);
    assertThat(log).hasSize(1);

    assertThat(update(queue("polled", 0, 0))).isEmpty();
    assertThat(update(queue("polled", 1, 0))).hasSize(1);
    assertThat(log).hasSize(2);
  }

  @Test
  void thousandsOfQueuesGiveTheTwentyFullestAndASum() {
    BrokerQueue[] all =
        IntStream.rangeClosed(1, 5_000)
            .mapToObj(i -> queue("q" + i, i, 0))
            .toArray(BrokerQueue[]::new);

    List<OverviewFinding> findings = update(all);

    assertThat(findings).hasSize(21).isEqualTo(update(all));
    assertThat(findings.get(0).code()).isEqualTo("q5000");
    assertThat(findings.get(20).detail()).contains("5000 queues");
    assertThat(findings.stream().mapToLong(OverviewFinding::count).sum()).isEqualTo(12_502_500);
    assertThat(log).hasSize(21);
  }

  @Test
  void nameKeepsItsBackslashesAndLosesItsLineBreaks() {
    assertThat(update(queue("shop\\.eu.a\nb", 1, 0)).get(0).detail()).contains("shop\\.eu.a?b");
  }

  @Test
  void messagesForAnotherNodeHaveTheirOwnAdvice() {
    assertThat(update(new BrokerQueue("default", "sf", "sf", true, 3, 0, "b2")).get(0).detail())
        .contains("b2", "Start that node")
        .doesNotContain("subscription");
  }

  private List<OverviewFinding> update(BrokerQueue... all) {
    return queues.update("nodes/a", Stream.of(all));
  }

  private static BrokerQueue queue(String name, long messages, int consumers) {
    return new BrokerQueue("default", name, name, false, messages, consumers, null);
  }
}

package io.restante.queue.administration;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.queue.QueuePolicy;
import io.restante.queue.message.PlainTerms;
import io.restante.queue.message.QueueCounterRow;
import io.restante.queue.message.QueueMessage;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PurgeBatchTest {
  private static final Instant T0 = Instant.parse("2026-01-01T00:00:00Z");
  private static final int BATCH = MessageAdministration.PURGE_BATCH_SIZE;

  private final QueueCounterRow counters = new QueueCounterRow(1);

  @Test
  void purgeContinuesAfterAFullBatch() {
    PurgeBatch first = PurgeBatch.FIRST.next(messages(BATCH, T0), T0, BATCH, 0);
    PurgeBatch second = first.next(messages(BATCH - 1, T0), T0, 9, 0);

    assertThat(first.hasMore()).isTrue();
    assertThat(first.after()).isEqualTo(BATCH);
    assertThat(second.hasMore()).isFalse();
    assertThat(second.purged()).isEqualTo(BATCH + 9);
  }

  /** The clocks of nodes differ, so messages that were sent a little later may be followed. */
  @Test
  void purgeEndsTenSecondsAfterItsTime() {
    assertThat(PurgeBatch.FIRST.next(messages(BATCH, T0.plusSeconds(9)), T0, 0, 0).hasMore())
        .isTrue();
    assertThat(PurgeBatch.FIRST.next(messages(BATCH, T0.plusSeconds(10)), T0, 0, 0).hasMore())
        .isFalse();
  }

  private List<QueueMessage> messages(int number, Instant sentAt) {
    return IntStream.range(0, number)
        .mapToObj(i -> PlainTerms.of("m" + i, 1))
        .map(terms -> QueueMessage.takeIn(terms, QueuePolicy.DEFAULT, counters, sentAt))
        .toList();
  }
}

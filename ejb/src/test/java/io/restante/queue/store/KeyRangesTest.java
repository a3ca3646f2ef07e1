package io.restante.queue.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.queue.message.MessageKey;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class KeyRangesTest {
  @Test
  void onlyLongRunsInOneQueueAreRanges() {
    List<MessageKey> first = keys(1, 1, KeyRanges.MIN_RANGE_SIZE);
    List<MessageKey> ofNextQueue =
        keys(2, 1 + KeyRanges.MIN_RANGE_SIZE, KeyRanges.MIN_RANGE_SIZE - 1);
    List<MessageKey> afterGap = keys(2, 100, 50);

    KeyRanges<MessageKey> keyRanges =
        KeyRanges.of(
            Stream.of(first, ofNextQueue, afterGap).flatMap(List::stream).toList(),
            MessageKey::precedes);

    assertThat(keyRanges.ranges()).containsExactly(first, afterGap);
    assertThat(keyRanges.others()).isEqualTo(ofNextQueue);
  }

  private static List<MessageKey> keys(long queue, long first, int count) {
    return LongStream.range(first, first + count)
        .mapToObj(sequence -> new MessageKey(queue, sequence))
        .toList();
  }
}

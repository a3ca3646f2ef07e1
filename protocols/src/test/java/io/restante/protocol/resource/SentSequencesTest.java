package io.restante.protocol.resource;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.BitSet;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SentSequencesTest {
  private final SentSequences sent = new SentSequences();

  @Test
  void behavesAsASet() {
    BitSet model = new BitSet();
    Random random = new Random(1);
    for (int step = 0; step < 1_000; step++) {
      int sequence = 1 + random.nextInt(20);
      model.set(sequence, random.nextInt(3) > 0);
      if (model.get(sequence)) {
        sent.add(sequence);
      } else {
        sent.remove(sequence);
      }
      int position = random.nextInt(21);
      assertThat(sent.contains(position)).isEqualTo(model.get(position));
      assertThat(sent.skip(position)).isEqualTo(model.nextClearBit(position + 1) - 1);
    }
  }

  @Test
  void forgetsTheLowestRangeAtItsLimit() {
    for (long range = 0; range <= SentSequences.MAX_RANGES; range++) {
      sent.add(2 * range + 1);
    }

    assertThat(sent.contains(1)).isFalse();
    assertThat(sent.contains(3)).isTrue();
  }
}

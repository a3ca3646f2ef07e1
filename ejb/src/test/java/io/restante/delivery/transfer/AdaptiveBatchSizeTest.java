package io.restante.delivery.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import org.junit.jupiter.api.Test;

class AdaptiveBatchSizeTest {
  private static final SendResult TOO_LARGE = SendResult.undelivered("HTTP_413", null);

  private final AdaptiveBatchSize size = new AdaptiveBatchSize();

  @Test
  void batchesThatFailTogetherHalveTheSizeOnce() {
    answer(4, 100, TOO_LARGE);

    assertThat(size.messages()).isEqualTo(50);
  }

  @Test
  void sizeDoublesAfterEightFullBatchesUpToOneHundred() {
    answer(1, 60, SendResult.released("TIMEOUT", null));
    answer(20, 29, SendResult.ACCEPTED);
    answer(7, 30, SendResult.ACCEPTED);
    assertThat(size.messages()).isEqualTo(30);

    answer(1, 30, SendResult.ACCEPTED);
    assertThat(size.messages()).isEqualTo(60);

    answer(8, 60, SendResult.ACCEPTED);
    assertThat(size.messages()).isEqualTo(100);
  }

  @Test
  void failuresThatASmallerBatchCannotAvoidKeepTheSize() {
    answer(1, 100, SendResult.undelivered("CONNECT_FAILED", null));
    answer(1, 100, SendResult.undelivered("TIMEOUT", null));
    answer(1, 100, SendResult.released("RESOURCE_EXHAUSTED", null));
    answer(1, 1, SendResult.released("TIMEOUT", null));

    assertThat(size.messages()).isEqualTo(100);
  }

  private void answer(int batches, int messages, SendResult result) {
    for (int i = 0; i < batches; i++) {
      size.adapt(Collections.nCopies(messages, result));
    }
  }
}

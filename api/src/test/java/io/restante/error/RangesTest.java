package io.restante.error;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.queue.Subqueue;
import org.junit.jupiter.api.Test;

class RangesTest {
  @Test
  void checksAreOffForOnlyOneCall() {
    assertThat(Ranges.unchecked(() -> Subqueue.of(99, null)).priority()).isEqualTo(99);
    assertThatThrownBy(() -> Subqueue.of(99, null)).isInstanceOf(ValidationFailedException.class);
  }
}

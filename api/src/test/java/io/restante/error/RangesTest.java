package io.restante.error;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.queue.Subqueue;
import org.junit.jupiter.api.Test;

@SuppressWarnings("deprecation")
class RangesTest {
  @Test
  void switchIsDeprecatedAndStillWorksForOneCall() {
    assertThat(Ranges.class).hasAnnotation(Deprecated.class);
    assertThat(Ranges.unchecked(() -> Subqueue.of(99, null)).priority()).isEqualTo(99);
    assertThatThrownBy(() -> Subqueue.of(99, null)).isInstanceOf(ValidationFailedException.class);
  }
}

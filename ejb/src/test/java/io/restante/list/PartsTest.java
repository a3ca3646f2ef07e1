package io.restante.list;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class PartsTest {
  @Test
  void onlyTheLastPartIsShorterAndNoPartIsEmpty() {
    assertThat(Parts.of(List.of(1, 2, 3), 2)).isEqualTo(List.of(List.of(1, 2), List.of(3)));
    assertThat(Parts.of(List.of(1, 2), 2)).isEqualTo(List.of(List.of(1, 2)));
    assertThat(Parts.of(List.of(), 2)).isEmpty();
  }
}

package io.restante.ctl.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.EOFException;
import org.junit.jupiter.api.Test;

class InputTest {
  @Test
  void exceptionWithoutAMessageIsNamedByItsClass() {
    assertThat(Input.unreadable("a.yaml", new EOFException()).lines())
        .containsExactly("a.yaml cannot be read: java.io.EOFException.");
  }
}

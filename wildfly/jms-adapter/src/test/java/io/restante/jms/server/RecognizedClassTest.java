package io.restante.jms.server;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RecognizedClassTest {
  @Test
  void missingClassIsNamedWithItsEffect() {
    assertThat(RecognizedClass.warnings())
        .hasSameSizeAs(RecognizedClass.values())
        .anySatisfy(
            text -> assertThat(text).contains("EJBComponentUnavailableException", "one attempt"));
  }
}

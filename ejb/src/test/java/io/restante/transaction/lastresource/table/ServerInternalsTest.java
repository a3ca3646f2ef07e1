package io.restante.transaction.lastresource.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import javax.transaction.xa.XAResource;
import org.junit.jupiter.api.Test;

class ServerInternalsTest {
  private final ServerInternals internals = new ServerInternals(null, null);

  static class Wrapper {
    XAResource xaResource;
  }

  static final class CountingWrapper extends Wrapper {}

  @Test
  void inheritedFieldIsLookedUpOnce() {
    assertThat(internals.delegateOf(new CountingWrapper()).field())
        .isSameAs(internals.delegateOf(new CountingWrapper()).field());
  }

  @Test
  void missingFieldIsNamed() {
    assertThatThrownBy(() -> internals.delegateOf(new Object()))
        .isInstanceOf(ServerInternals.Missing.class)
        .hasMessageContaining("xaResource");
  }
}

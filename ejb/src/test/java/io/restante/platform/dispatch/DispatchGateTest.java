package io.restante.platform.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DispatchGateTest {
  private final DispatchGate gate = new DispatchGate();

  @Test
  void nothingIsDispatchedBeforeTheFirstRead() {
    assertThat(gate.isRunning()).isFalse();

    gate.refresh(() -> DispatchState.RUNNING);

    assertThat(gate.isRunning()).isTrue();
  }

  @Test
  void slowReadDoesNotUndoALaterChange() {
    gate.refresh(
        () -> {
          gate.committed(DispatchState.PAUSED);
          return DispatchState.RUNNING;
        });

    assertThat(gate.state()).isEqualTo(DispatchState.PAUSED);
  }
}

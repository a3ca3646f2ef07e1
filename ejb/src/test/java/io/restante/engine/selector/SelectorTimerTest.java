package io.restante.engine.selector;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.platform.time.Deadline;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SelectorTimerTest {
  private final Selector selector = Selector.parse("slow IS NULL OR b IS NULL").orElseThrow();
  private final SelectorTimer timer = new SelectorTimer();
  private final List<String> read = new ArrayList<>();

  @Test
  void messageStaysUndecidedIfTheTimeEndsBetweenItsConditions() {
    assertThat(timer.matches(selector, this::field, true)).isEmpty();
    assertThat(read).containsExactly("slow");
    assertThat(timer.hasTime()).isFalse();
  }

  @Test
  void messageThatMustBeDecidedGetsAllItsValues() {
    assertThat(timer.matches(selector, this::field, false)).contains(false);
    assertThat(timer.hasTime()).isFalse();
  }

  private Object field(String identifier) {
    read.add(identifier);
    Deadline end = Deadline.in(SelectorTimer.LIMIT);
    while (identifier.equals("slow") && !end.isOver()) {
      Thread.onSpinWait();
    }
    return "text";
  }
}

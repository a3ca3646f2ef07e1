package io.restante.mailbox.device;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class LeftoverGrantsTaskTest {
  private final List<Long> batches = new ArrayList<>();
  private boolean isUpgraded;
  private final LeftoverGrantsTask.Passes passes =
      new LeftoverGrantsTask.Passes(
          after -> {
            batches.add(after);
            return after == 0 ? OptionalLong.of(7) : OptionalLong.empty();
          },
          () -> isUpgraded);

  @Test
  void lastPassBeginsAfterTheUpgradeIsComplete() {
    passes.run(() -> false);
    isUpgraded = true;

    for (int run = 0; run < 4; run++) {
      passes.run(() -> true);
    }

    assertThat(batches).containsExactly(0L, 7L, 0L, 7L);
  }
}

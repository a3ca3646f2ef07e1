package io.restante.platform.database;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.platform.database.OwnedRows.Size;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class OwnedRowsTest {
  private static final long MIB = 1 << 20;

  @Test
  void ownerThatFillsABatchIsLeftOutAndTheOthersAreChosen() {
    assertThat(choose(new Size(500, 0), new Size(499, 0), new Size(2, 16 * MIB), Size.NONE))
        .isEqualTo(Map.of(0L, false, 1L, true, 2L, false, 3L, true));
  }

  @Test
  void chosenOwnersHaveLessThan16MibTogether() {
    assertThat(choose(new Size(1, 10 * MIB), new Size(1, 6 * MIB), new Size(1, MIB)))
        .containsOnlyKeys(0L, 2L);
  }

  @Test
  void ownerIsNotChosenIfTheCountMayHaveStoppedBeforeItsEnd() {
    assertThat(choose(new Size(OwnedRows.MAX_SHARED_ROWS - 1, 0), new Size(1, 0), Size.NONE))
        .isEqualTo(Map.of(0L, false));
  }

  private static Map<Long, Boolean> choose(Size... sizes) {
    Map<Long, Size> byOwner = new HashMap<>();
    for (Size size : sizes) {
      byOwner.put((long) byOwner.size(), size);
    }
    return OwnedRows.choose(new TreeSet<>(byOwner.keySet()), byOwner);
  }
}

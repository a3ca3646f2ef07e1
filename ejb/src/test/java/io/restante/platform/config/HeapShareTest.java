package io.restante.platform.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HeapShareTest {
  private static final long GIB = 1L << 30;

  @Test
  void sharesLeaveAQuarterOfTheRecommendedHeap() {
    assertThat(Stream.of(HeapShare.values()).mapToLong(share -> share.bytesOf(GIB)).sum())
        .isLessThanOrEqualTo(GIB / 4 * 3);
  }

  @Test
  void manualHasEachShare() throws IOException {
    String page = Files.readString(Path.of("../docs/operations/sizing.md"));
    List<Long> documented =
        Pattern.compile("(?m)\\| (\\d+) \\|$")
            .matcher(page.substring(page.indexOf("## Memory"), page.indexOf("## Disk space")))
            .results()
            .map(cell -> Long.valueOf(cell.group(1)))
            .toList();

    assertThat(documented)
        .isEqualTo(Stream.of(HeapShare.values()).map(share -> share.bytesOf(GIB) >> 20).toList());
  }

  @Test
  void partsOfABudgetShareItsLimit() {
    MemoryBudget whole = new MemoryBudget(10);
    MemoryBudget first = whole.part(8);
    MemoryBudget second = whole.part(8);

    assertThat(first.take(9)).isFalse();
    assertThat(first.take(7)).isTrue();
    assertThat(second.take(4)).isFalse();
    first.add(-7);
    assertThat(second.take(4)).isTrue();
    assertThat(whole.used()).isEqualTo(4);
  }
}

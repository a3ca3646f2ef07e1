package io.restante.platform.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RollingScanTest {
  private final NavigableSet<Long> table = new TreeSet<>();
  private final RollingScan<Count> scan =
      new RollingScan<>(
          after ->
              table.tailSet(after, false).stream().skip(RollingScan.SLICE_ROWS - 1).findFirst(),
          this::read);
  private long rowsRead;
  private long failingId;

  private record Count(long rows) implements RollingScan.Summary {}

  @Test
  void smallTableIsAlwaysExactWhateverItsIds() {
    assertThat(total()).isZero();
    LongStream.range(1, RollingScan.ROW_BUDGET).forEach(id -> table.add(id * 1_000));
    for (int divisor : new int[] {7, 3, 11, 1}) {
      assertThat(total()).isEqualTo(table.size());
      table.removeIf(id -> id % divisor == 0);
    }
    assertThat(total()).isZero();
  }

  @Test
  void refreshesOfALargeTableKeepTheBudgetAndTakeTurns() {
    insert(1, 60_000);
    scan.addNewSlices();
    rowsRead = 0;
    assertThat(total()).isEqualTo(60_000);
    assertThat(rowsRead).isEqualTo(RollingScan.ROW_BUDGET);

    table.removeIf(id -> id % 1_000 == 0);

    assertThat(total()).isEqualTo(59_975);
    assertThat(total()).isEqualTo(59_950);
    assertThat(total()).isEqualTo(59_940);
  }

  @Test
  void newRowsCountAtOnce() {
    insert(1, 30_001);
    scan.refresh();
    insert(30_002, 60_007);

    assertThat(total()).isEqualTo(60_007);
  }

  @Test
  void slicesThatHaveShrunkAreJoined() {
    insert(1, 60_000);
    scan.refresh();
    table.removeIf(id -> id % 100 != 0);

    assertThat(total()).isEqualTo(600);
    assertThat(scan.refresh()).containsExactly(new Count(600), new Count(0));
  }

  @Test
  void refreshContinuesAfterAFailure() {
    insert(1, 60_000);
    failingId = 50_001;
    assertThatIllegalStateException().isThrownBy(scan::refresh);
    failingId = 0;
    rowsRead = 0;

    assertThat(total()).isEqualTo(60_000);
    assertThat(rowsRead).isEqualTo(RollingScan.ROW_BUDGET + 10_000L);
  }

  private void insert(long first, long last) {
    LongStream.rangeClosed(first, last).forEach(table::add);
  }

  private long total() {
    return scan.refresh().stream().mapToLong(Count::rows).sum();
  }

  private Count read(long after, long last) {
    NavigableSet<Long> rows = table.subSet(after, false, last, true);
    if (rows.contains(failingId)) {
      throw new IllegalStateException();
    }
    rowsRead += rows.size();
    return new Count(rows.size());
  }
}

package io.restante.list;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PartsTest {
  @Test
  void onlyTheLastPartIsShorterAndNoPartIsEmpty() {
    assertThat(Parts.of(List.of(1, 2, 3), 2)).isEqualTo(List.of(List.of(1, 2), List.of(3)));
    assertThat(Parts.of(List.of(1, 2), 2)).isEqualTo(List.of(List.of(1, 2)));
    assertThat(Parts.of(List.of(), 2)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"0, 1", "499, 1", "500, 2", "1001, 3"})
  void nextPartIsReadWhenTheLastOneIsUsed(int count, int queries) {
    List<Long> rows = LongStream.rangeClosed(1, count).boxed().toList();
    List<Long> used = new ArrayList<>();
    List<Integer> usedAtQuery = new ArrayList<>();
    Parts.Table<Long> table =
        (id, limit) -> {
          usedAtQuery.add(used.size());
          return rows.stream().filter(row -> row > id).limit(limit).toList();
        };

    Parts.read(table, row -> row).forEach(used::add);

    assertThat(used).isEqualTo(rows);
    assertThat(usedAtQuery).isEqualTo(List.of(0, 500, 1000).subList(0, queries));
  }
}

package io.restante.platform.list;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ListChunksTest {
  @Test
  void onlyTheLastPartIsShorterAndNoPartIsEmpty() {
    assertThat(ListChunks.of(List.of(1, 2, 3), 2)).isEqualTo(List.of(List.of(1, 2), List.of(3)));
    assertThat(ListChunks.of(List.of(1, 2), 2)).isEqualTo(List.of(List.of(1, 2)));
    assertThat(ListChunks.of(List.of(), 2)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"0, 1", "499, 1", "500, 2", "1001, 3"})
  void nextPartIsReadWhenTheLastOneIsUsed(int count, int queries) {
    List<Long> rows = LongStream.rangeClosed(1, count).boxed().toList();
    List<Long> used = new ArrayList<>();
    List<Integer> usedAtQuery = new ArrayList<>();
    ListChunks.Table<Long> table =
        (id, limit) -> {
          usedAtQuery.add(used.size());
          return rows.stream().filter(row -> row > id).limit(limit).toList();
        };

    ListChunks.read(table, row -> row).forEach(used::add);

    assertThat(used).isEqualTo(rows);
    assertThat(usedAtQuery).isEqualTo(List.of(0, 500, 1000).subList(0, queries));
  }
}

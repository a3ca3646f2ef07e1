package io.restante.platform.job;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DueWorkHistoryTest {
  @ParameterizedTest
  @CsvSource({
    "601 611 621 631 641 651 661, true",
    "0 601 611 621 631 641 651 661, true",
    "601 611 621 631 641 651, false",
    "100 110 120 130 140 150 160, false",
    "9000 8000 7000 6000 5000 4000 3000, false",
    "601 611 0 631 641 651 661, false"
  })
  void workIsOldAndGrowsOnlyIfItDidSoForAMinute(String seconds, boolean expected) {
    DueWorkHistory history = new DueWorkHistory();

    Stream.of(seconds.split(" ", -1))
        .forEach(age -> history.add(Duration.ofSeconds(Long.parseLong(age))));

    assertThat(history.isOldAndGrows()).isEqualTo(expected);
  }
}

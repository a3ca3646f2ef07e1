package io.restante.ctl.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TimeArgumentsTest {
  @ParameterizedTest
  @CsvSource({
    "90s, 90",
    "10m, 600",
    "1h30m, 5400",
    "' 1h 30m ', 5400",
    "7d, 604800",
    "2w, 1209600"
  })
  void lengthCountsBackOrOn(String text, int seconds) {
    Instant before = Instant.now().minusSeconds(1);
    Instant past = TimeArguments.past("--since", text);
    Instant future = TimeArguments.future("--not-before", text);
    Instant after = Instant.now().plusSeconds(1);

    assertThat(past.plusSeconds(seconds)).isBetween(before, after);
    assertThat(future.minusSeconds(seconds)).isBetween(before, after);
    assertThat(new TimeArguments.Seconds().convert(text)).isEqualTo(seconds);
  }

  @ParameterizedTest
  @ValueSource(strings = {"10", "1.5h", "10M", "yesterday", ""})
  void otherTextsAreRefusedWithExamples(String text) {
    assertThatThrownBy(() -> TimeArguments.past("--since", text))
        .hasMessageContainingAll("--since", "10m");
  }
}

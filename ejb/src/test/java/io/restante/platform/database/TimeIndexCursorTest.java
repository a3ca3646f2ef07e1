package io.restante.platform.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class TimeIndexCursorTest {
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
  private static final Instant FOUND = NOW.minusSeconds(600);
  private static final long MILLISECOND = 1_000_000;

  private final TimeIndexCursor start = new TimeIndexCursor(Duration.ofMinutes(1), 0);

  @Test
  void firstSearchBeginsAtTheFront() {
    assertThat(start.next(NOW, 0)).isEqualTo(TimeIndexCursor.INDEX_START);
  }

  @Test
  void nextSearchBeginsAMinuteBeforeWhatTheLastOneFound() {
    searchFromTheFrontFor(10 * MILLISECOND);

    assertThat(start.next(NOW, 20 * MILLISECOND)).isEqualTo(FOUND.minusSeconds(60));
  }

  @Test
  void searchFromTheFrontTakesAHundredthOfTheTime() {
    searchFromTheFrontFor(10 * MILLISECOND);
    start.found(start.next(NOW, 500 * MILLISECOND), NOW, 500 * MILLISECOND, 600 * MILLISECOND);

    assertThat(start.next(NOW, 1_009 * MILLISECOND)).isEqualTo(NOW.minusSeconds(60));
    assertThat(start.next(NOW, 1_010 * MILLISECOND)).isEqualTo(TimeIndexCursor.INDEX_START);
  }

  @Test
  void searchBeginsAtTheFrontAfterAMinuteAtTheLatest() {
    searchFromTheFrontFor(Duration.ofSeconds(10).toNanos());

    assertThat(start.next(NOW, Duration.ofSeconds(69).toNanos()))
        .isNotEqualTo(TimeIndexCursor.INDEX_START);
    assertThat(start.next(NOW, Duration.ofSeconds(70).toNanos()))
        .isEqualTo(TimeIndexCursor.INDEX_START);
  }

  @Test
  void searchBeginsEarlierIfTheClockIsSetBack() {
    searchFromTheFrontFor(10 * MILLISECOND);
    Instant earlier = FOUND.minus(Duration.ofDays(1));

    assertThat(start.next(earlier, 20 * MILLISECOND)).isEqualTo(earlier.minusSeconds(60));
  }

  private void searchFromTheFrontFor(long nanos) {
    start.found(start.next(NOW, 0), FOUND, 0, nanos);
  }
}

package io.restante.scheduling.schedule.plan;

import static io.restante.scheduling.schedule.plan.Timetables.assertOccurrences;
import static io.restante.scheduling.schedule.plan.Timetables.assertRefused;
import static io.restante.scheduling.schedule.plan.Timetables.every;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PeriodSyntaxTest {
  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
      PT1S,    UTC,           2027-01-01T00:00:59Z 2027-01-01T00:01:00Z
      PT1H30M, UTC,           1969-12-31T23:00Z 1970-01-01T00:30Z 1970-01-01T02:00Z
      PT8784H, UTC,           2027-01-01T00:00Z 2028-01-02T00:00Z
      PT24H,   Europe/Berlin, 2027-03-27T12:00+01 2027-03-28T13:00+02
      P1D,     Europe/Berlin, 2027-03-27T02:30+01 2027-03-28T03:00+02 2027-03-29T02:30+02
      P1D,     Europe/Berlin, 2027-10-30T02:30+02 2027-10-31T02:30+02 2027-11-01T02:30+01
      P1D,     Europe/Berlin, 2027-10-31T02:30+01 2027-11-01T02:30+01
      P1D,     Pacific/Apia,  2011-12-29T00:00-10 2011-12-31T00:00+14 2012-01-01T00:00+14
      P1D,     Pacific/Apia,  2011-12-29T09:00-10 2011-12-31T00:00+14 2011-12-31T09:00+14
      P2W,     Europe/Berlin, 2027-03-20T08:00+01 2027-04-03T08:00+02
      P1M,     UTC,           2027-01-31T10:00Z 2027-02-28T10:00Z 2027-03-31T10:00Z
      P2Y,     UTC,           2028-02-29T10:00Z 2030-02-28T10:00Z 2032-02-29T10:00Z
      """)
  void periodCountsFromTheFirstOccurrence(String period, String zone, String times) {
    List<Instant> expected =
        Stream.of(times.split(" ")).map(time -> OffsetDateTime.parse(time).toInstant()).toList();
    Instant from = expected.get(0);
    Timetable timetable = every(period, zone, from);

    assertThat(timetable.after(from.minus(Duration.ofDays(1_000)))).contains(from);
    assertThat(timetable.before(from)).isEmpty();
    assertThat(timetable.isMoved(from)).isFalse();
    assertOccurrences(period, timetable, expected);
  }

  @Test
  void clockChangeMovesOnlyPeriodsOfTheCalendar() {
    Instant change = Instant.parse("2027-03-28T01:00:00Z");
    Instant from = Instant.parse("2027-03-27T01:00:00Z");

    assertThat(every("P1D", "Europe/Berlin", from).isMoved(change)).isTrue();
    assertThat(every("PT24H", "Europe/Berlin", from).isMoved(change)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "30",
        "P",
        "PT",
        "PT0S",
        "PT1.5S",
        "PT-1S",
        "-PT1S",
        "PT8784H1S",
        "PT99999999999999999999H",
        "P0D",
        "P-1D",
        "P1M1D",
        "P1DT1H",
        "P10000Y"
      })
  void otherFormsAreRefused(String period) {
    assertRefused("every", () -> every(period, "UTC", Instant.EPOCH));
  }
}

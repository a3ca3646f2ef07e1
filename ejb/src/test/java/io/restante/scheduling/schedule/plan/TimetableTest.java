package io.restante.scheduling.schedule.plan;

import static io.restante.scheduling.schedule.plan.Timetables.assertRefused;
import static io.restante.scheduling.schedule.plan.Timetables.cron;
import static io.restante.scheduling.schedule.plan.Timetables.every;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.schedule.SchedulePlan;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TimetableTest {
  private static final Instant FIRST = Instant.parse("0000-01-01T00:00:00Z");
  private static final Instant NOON = Instant.parse("2027-03-01T12:00:00Z");
  private static final Instant LAST = Instant.parse("9999-12-31T23:59:59.999Z");

  @ParameterizedTest
  @CsvSource({"CRON, 0 * * * *, 25", "CRON, 0 12 * * *, 2", "EVERY, PT1S, 86401", "EVERY, P1D, 2"})
  void fromAndUntilAreIncluded(SchedulePlan.Type type, String expression, long count) {
    Instant until = NOON.plus(Duration.ofDays(1));
    Timetable timetable = Timetable.of(new SchedulePlan(type, expression, "UTC", NOON, until));

    assertThat(timetable.after(FIRST)).contains(NOON);
    assertThat(timetable.before(NOON)).isEmpty();
    assertThat(timetable.before(LAST)).contains(until);
    assertThat(timetable.after(until)).isEmpty();
    assertThat(timetable.count(FIRST, LAST)).isEqualTo(count);
    assertThat(timetable.count(until, NOON)).isZero();
  }

  @Test
  void instantOccursOnceIfItIsWithinTheBounds() {
    Timetable timetable = at("2027-03-01T13:00:00+01:00", FIRST, null);

    assertThat(timetable.after(FIRST)).contains(NOON);
    assertThat(timetable.before(LAST)).contains(NOON);
    assertThat(timetable.count(FIRST, LAST)).isOne();
    assertThat(at(NOON.toString(), NOON.plusSeconds(1), null).after(FIRST)).isEmpty();
    assertThat(at(NOON.toString(), FIRST, NOON.minusSeconds(1)).after(FIRST)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "tomorrow",
        "2027-03-01T12:00:00",
        "2027-03-01T12:00:00.0001Z",
        "+10000-01-01T00:00:00Z"
      })
  void malformedInstantIsRefused(String instant) {
    assertRefused("at", () -> at(instant, FIRST, null));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "EST",
        "CET",
        "EST5EDT",
        "Z",
        "+02:00",
        "UTC+2",
        "europe/berlin",
        "SystemV/EST5"
      })
  void zoneMustBeANameOfTheIanaDatabase(String zone) {
    assertRefused("timeZone", () -> cron("* * * * *", zone));
  }

  @Test
  void occurrencesStayWithinTheYearsThatTheDatabaseStores() {
    assertThat(cron("* * * * *", "Europe/Berlin").after(LAST.minusSeconds(30))).isEmpty();
    assertThat(cron("0 0 29 2 *", "Europe/Berlin").before(FIRST.plusSeconds(30))).isEmpty();
    assertThat(every("P9999Y", "Europe/Berlin", NOON).after(NOON)).isEmpty();
  }

  @Test
  @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void billionsOfOccurrencesAreCountedWithoutVisitingThem() {
    Duration time = Duration.between(NOON, LAST);

    assertThat(cron("* * * * *", "Europe/Berlin").count(NOON, LAST))
        .isEqualTo(time.toMinutes() + 1);
    assertThat(every("PT1S", "UTC", NOON).count(NOON, LAST)).isEqualTo(time.toSeconds() + 1);
  }

  @Test
  void zoneDataAreNamedByYearAndLetter() {
    assertThat(Timetable.zoneData()).matches("20\\d\\d[a-z]+");
  }

  private static Timetable at(String instant, Instant from, Instant until) {
    return Timetable.of(new SchedulePlan(SchedulePlan.Type.AT, instant, "UTC", from, until));
  }
}

package io.restante.scheduling.schedule.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.error.ValidationFailedException;
import io.restante.schedule.SchedulePlan;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Timetables for tests, and assertions about them. */
final class Timetables {
  private Timetables() {}

  static Timetable cron(String expression, String zone) {
    return Timetable.of(
        SchedulePlan.cron(expression, zone).between(Instant.parse("0000-01-01T00:00:00Z"), null));
  }

  static Timetable every(String period, String zone, Instant from) {
    return Timetable.of(new SchedulePlan(SchedulePlan.Type.EVERY, period, zone, from, null));
  }

  static void assertRefused(String field, Runnable creation) {
    assertThatThrownBy(creation::run)
        .isInstanceOfSatisfying(
            ValidationFailedException.class, e -> assertThat(e.field()).isEqualTo(field));
  }

  /** Asserts that these occurrences follow each other: forwards, backwards and by their count. */
  static void assertOccurrences(String plan, Timetable timetable, List<Instant> expected) {
    assertThat(expected).as(plan).hasSizeGreaterThan(1);
    for (int i = 1; i < expected.size(); i++) {
      Instant previous = expected.get(i - 1);
      Instant next = expected.get(i);
      Instant between = previous.plus(Duration.between(previous, next).dividedBy(2));
      for (Instant time : List.of(previous, between, next.minusMillis(1))) {
        assertThat(timetable.after(time)).as("%s after %s", plan, time).contains(next);
      }
      for (Instant time : List.of(previous.plusMillis(1), between, next)) {
        assertThat(timetable.before(time)).as("%s before %s", plan, time).contains(previous);
      }
      assertThat(timetable.count(expected.get(0), next)).as(plan).isEqualTo(i + 1L);
      assertThat(timetable.count(previous.plusMillis(1), next.minusMillis(1))).as(plan).isZero();
    }
  }
}

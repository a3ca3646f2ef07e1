package io.restante.scheduling.schedule.plan;

import static io.restante.scheduling.schedule.plan.Timetables.assertOccurrences;
import static io.restante.scheduling.schedule.plan.Timetables.cron;
import static java.time.ZoneOffset.UTC;
import static org.assertj.core.api.Assertions.assertThat;

import com.cronutils.model.CronType;
import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.model.time.ExecutionTime;
import com.cronutils.parser.CronParser;
import io.restante.schedule.SchedulePlan;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.zone.ZoneOffsetTransition;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares cron plans with a reference: cron-utils finds local times, and a clock is read each
 * minute.
 */
class CronReferenceTest {
  private static final CronParser PARSER =
      new CronParser(CronDefinitionBuilder.instanceDefinitionFor(CronType.SPRING53));
  private static final Duration DAY = Duration.ofDays(1);

  private final Random random = new Random(21);

  @ParameterizedTest
  @CsvSource({
    "Europe/Berlin, 2027",
    "Europe/Dublin, 2027",
    "America/New_York, 2027",
    "America/Santiago, 2027",
    "Africa/Cairo, 2027",
    "Africa/Casablanca, 2027",
    "Antarctica/Troll, 2027",
    "Australia/Lord_Howe, 2027",
    "Pacific/Chatham, 2027",
    "Pacific/Apia, 2011"
  })
  @Tag("thorough")
  void randomExpressionsEqualTheReferenceAroundEachClockChange(ZoneId zone, int year) {
    Instant start = Instant.parse(year + "-01-01T00:00:00Z");
    List<ZoneOffsetTransition> changes =
        Stream.iterate(
                zone.getRules().nextTransition(start),
                change -> zone.getRules().nextTransition(change.getInstant()))
            .limit(3)
            .toList();
    for (ZoneOffsetTransition change : changes) {
      int hour =
          (change.isGap() ? change.getDateTimeBefore() : change.getDateTimeAfter()).getHour();
      for (String hours :
          List.of(
              "*",
              "0-23",
              "" + hour,
              hour + "," + (hour + 1) % 24,
              hour + "," + list(0, 23),
              list(0, 23))) {
        compareAround(change.getInstant(), zone, hours, "* * *");
        compareAround(
            change.getInstant(),
            zone,
            hours,
            random.nextBoolean()
                ? list(1, 31) + " * *"
                : "* * " + change.getDateTimeBefore().getDayOfWeek().getValue());
      }
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "L * *",
        "LW * *",
        "1W * *",
        "2W * *",
        "15W * *",
        "27W * *",
        "31 * *",
        "29 2 *",
        "*/10 */5 *",
        "3-20/7 JAN,OCT-DEC *",
        "* * MON#1",
        "* * 3#4",
        "* * 5L",
        "* FEB MON-WED,SAT",
        "* MAR 0"
      })
  void daysEqualTheReferenceForTenYears(String days) {
    String expression = "0 12 " + days;
    LocalDateTime start = LocalDateTime.parse("2027-01-01T00:00");
    List<Instant> expected =
        localTimes(expression, start, start.plusYears(10)).stream()
            .map(time -> time.toInstant(UTC))
            .toList();

    assertOccurrences(expression, cron(expression, "UTC"), expected);
  }

  private void compareAround(Instant change, ZoneId zone, String hours, String days) {
    String expression = list(0, 59) + " " + hours + " " + days;
    Instant start = change.minus(DAY);
    Instant end = change.plus(DAY);
    LocalDateTime midnight = LocalDateTime.parse("2027-01-01T00:00");
    boolean allHours =
        localTimes("1 " + hours + " * * *", midnight, midnight.plusDays(1)).size() == 24;
    NavigableMap<Instant, Boolean> expected =
        readClock(expression, allHours, start.atZone(zone), end);
    Timetable timetable =
        Timetable.of(SchedulePlan.cron(expression, zone.getId()).between(start, end));

    for (Instant time = start; time.isBefore(end); time = time.plusSeconds(900)) {
      String name = expression + " at " + time;
      assertThat(timetable.after(time).orElse(null)).as(name).isEqualTo(expected.higherKey(time));
      assertThat(timetable.before(time).orElse(null)).as(name).isEqualTo(expected.lowerKey(time));
      assertThat(timetable.count(start, time))
          .as(name)
          .isEqualTo(expected.headMap(time, true).size());
      assertThat(timetable.count(time, end)).as(name).isEqualTo(expected.tailMap(time).size());
    }
    expected.forEach(
        (time, moved) -> {
          assertThat(timetable.after(time).orElse(null))
              .as(expression)
              .isEqualTo(expected.higherKey(time));
          assertThat(timetable.isMoved(time)).as("%s at %s", expression, time).isEqualTo(moved);
        });
  }

  /** Returns the occurrences, and for each whether it is moved. */
  private static NavigableMap<Instant, Boolean> readClock(
      String expression, boolean allHours, ZonedDateTime start, Instant end) {
    NavigableSet<LocalDateTime> planned =
        localTimes(
            expression,
            start.toLocalDateTime().minusSeconds(1),
            LocalDateTime.ofInstant(end, start.getZone()));
    NavigableMap<Instant, Boolean> occurrences = new TreeMap<>();
    for (ZonedDateTime clock = start;
        !clock.toInstant().isAfter(end);
        clock = clock.plusMinutes(1)) {
      boolean matches = planned.contains(clock.toLocalDateTime());
      Set<LocalDateTime> reached = planned.headSet(clock.toLocalDateTime(), true);
      if (allHours ? matches : !reached.isEmpty()) {
        occurrences.put(clock.toInstant(), !matches);
      }
      if (!allHours) {
        reached.clear();
      }
    }
    return occurrences;
  }

  private static NavigableSet<LocalDateTime> localTimes(
      String expression, LocalDateTime after, LocalDateTime last) {
    ExecutionTime times = ExecutionTime.forCron(PARSER.parse("0 " + expression));
    return Stream.iterate(after.atZone(UTC), time -> times.nextExecution(time).orElseThrow())
        .skip(1)
        .map(ZonedDateTime::toLocalDateTime)
        .takeWhile(time -> !time.isAfter(last))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private String list(int min, int max) {
    int first = random.nextInt(min, max);
    int last = random.nextInt(first + 1, max + 1);
    return switch (random.nextInt(5)) {
      case 0 -> Integer.toString(first);
      case 1 -> first + "," + last;
      case 2 -> first + "-" + last;
      case 3 -> first + "-" + last + "/" + random.nextInt(2, 8);
      default -> "*/" + random.nextInt(2, 20);
    };
  }
}

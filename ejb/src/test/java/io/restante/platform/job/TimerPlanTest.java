package io.restante.platform.job;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.ejb.NoMoreTimeoutsException;
import jakarta.ejb.NoSuchObjectLocalException;
import jakarta.ejb.ScheduleExpression;
import jakarta.ejb.Timer;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class TimerPlanTest {
  private static final Instant CREATED = Instant.parse("2027-01-01T00:00:00Z");
  private static final MaintenanceTask TASK = MaintenanceTask.at("30", "task", () -> {});

  @Test
  void timerThatWaitsLongerThanItsIntervalIsOutdated() {
    assertThat(plan(Duration.ofSeconds(60), CREATED).isOutdated()).isFalse();
    assertThat(plan(Duration.ofSeconds(63), CREATED).isOutdated()).isTrue();
  }

  @Test
  void timerInAnOccupiedPoolIsLateAndStays() {
    TimerPlan plan = plan(Duration.ofHours(-1), CREATED.plusSeconds(3_600));

    assertThat(plan.isOutdated()).isFalse();
    assertThat(plan.limit(Duration.ofSeconds(40))).hasSeconds(40);
  }

  @Test
  void timerThatIsNotDueIsNotLate() {
    assertThat(plan(Duration.ofSeconds(10), CREATED).limit(Duration.ofSeconds(40))).isNegative();
  }

  @Test
  void timerIsReplacedLongBeforeItsEnd() {
    assertThat(TimerPlan.schedule(TASK, CREATED).getEnd())
        .isEqualTo(CREATED.plus(Duration.ofDays(2)));
    assertThat(plan(Duration.ZERO, CREATED.plus(Duration.ofHours(23))).isOutdated()).isFalse();
    assertThat(plan(Duration.ZERO, CREATED.plus(Duration.ofHours(25))).isOutdated()).isTrue();
  }

  @Test
  void timerThatHasEndedIsOutdated() {
    for (RuntimeException end :
        List.of(new NoSuchObjectLocalException(), new NoMoreTimeoutsException())) {
      Timer timer =
          timer(
              () -> {
                throw end;
              });

      assertThat(TimerPlan.of(timer, TASK, CREATED))
          .isEqualTo(new TimerPlan(Duration.ZERO, true, true));
    }
  }

  private static TimerPlan plan(Duration remaining, Instant now) {
    return TimerPlan.of(timer(remaining::toMillis), TASK, now);
  }

  private static Timer timer(Supplier<Long> remaining) {
    ScheduleExpression schedule = TimerPlan.schedule(TASK, CREATED);
    return (Timer)
        Proxy.newProxyInstance(
            Timer.class.getClassLoader(),
            new Class<?>[] {Timer.class},
            (timer, method, arguments) ->
                method.getName().equals("getSchedule") ? schedule : remaining.get());
  }
}

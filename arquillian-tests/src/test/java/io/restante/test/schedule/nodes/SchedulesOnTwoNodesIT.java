package io.restante.test.schedule.nodes;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.OnTwoNodes;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Soak;
import io.restante.test.harness.TwoNodes;
import io.restante.test.queue.RestQueue;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Two nodes with different clocks run the same schedules while they are killed in turn. With {@code
 * -Psoak}, 200 schedules run for ten minutes and at least ten kills.
 */
@OnTwoNodes
@Isolated
class SchedulesOnTwoNodesIT {
  private static final int PAIRS = Soak.size(10, 100);
  private static final int KILLS = Soak.repeats(1, 10);
  private static final Duration LENGTH = Duration.ofMinutes(Soak.repeats(0, 10));
  private static final Duration AHEAD = Duration.ofMillis(1_500);

  private final OwnServer own = TwoNodes.running();
  private final List<SteadySchedule> schedules = new ArrayList<>();
  private final Clock fasterClock = Clock.offset(Clock.systemUTC(), AHEAD);

  @AfterEach
  void deleteSchedulesAndResetClocks() {
    TwoNodes.running();
    setClocks(Duration.ZERO, Duration.ZERO);
    schedules.forEach(SteadySchedule::delete);
  }

  @Test
  void eachOccurrenceIsSentOnceAndNotEarly() {
    RestQueue queue =
        RestQueue.in(TestDomain.newDomain(own.admin(0)), Map.of("maxStoredMessages", 1_000_000));
    // The plans begin in the past, so that the short form need not wait for a full minute.
    Instant from = fasterClock.instant().truncatedTo(ChronoUnit.MINUTES);
    setClocks(Duration.ofMinutes(-5), Duration.ofMinutes(-5));
    for (int i = 0; i < PAIRS; i++) {
      schedules.add(
          SteadySchedule.create(
              queue, Duration.ofSeconds(1), Map.of("every", "PT1S", "from", from.toString())));
      schedules.add(
          SteadySchedule.create(
              queue, Duration.ofMinutes(1), Map.of("cron", "* * * * *", "from", from.toString())));
    }
    setClocks(AHEAD, Duration.ZERO);
    Instant start = fasterClock.instant();

    for (int kill = 0; kill < KILLS || fasterClock.instant().isBefore(start.plus(LENGTH)); kill++) {
      int victim = kill % 2;
      SteadySchedule onSurvivor = schedules.get(0).via(own.admin(1 - victim));
      onSurvivor.awaitSent(fasterClock.instant().plusSeconds(1));
      own.node(victim).kill();
      onSurvivor.awaitSent(fasterClock.instant().plusSeconds(1));
      own.node(victim).start().awaitReady();
    }

    Instant end = fasterClock.instant().plusSeconds(1);
    schedules.forEach(schedule -> schedule.assertSentOnceUntil(end));
  }

  private void setClocks(Duration first, Duration second) {
    own.setClockOffset(0, first);
    own.setClockOffset(1, second);
  }
}

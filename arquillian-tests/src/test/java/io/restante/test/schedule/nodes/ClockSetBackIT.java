package io.restante.test.schedule.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.ExtendedServer;
import io.restante.test.harness.OnExtendedServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.RestClient;
import io.restante.test.queue.RestQueue;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Sets the clock of a server process back with libfaketime. Unlike the adjustable clock, this also
 * affects the timers of the JVM. Nodes of tests do due work also if the database has another time.
 */
@OnExtendedServer
class ClockSetBackIT {
  private final Clock clock = Clock.systemUTC();

  /** The other classes of this server need the right time, also after a failure. */
  @AfterEach
  void resetClock() {
    ExtendedServer.setProcessClock("+0");
  }

  @Test
  void dueWorkContinuesAndRepeatsNothing() {
    OwnServer own = ExtendedServer.running();
    TestDomain domain = TestDomain.newDomain(own.admin(0));
    SteadySchedule older = eachSecond(domain);
    older.awaitSent(older.first().plusSeconds(1));

    ExtendedServer.setProcessClock("-5m");
    RestClient health = RestClient.at(own.rootUri(0).resolve("health"));
    await("libfaketime has set the clock back")
        .atMost(Duration.ofMinutes(1))
        .until(() -> health.get("/ready").status() == 503);
    SteadySchedule newer = eachSecond(domain);
    assertThat(newer.first()).as("follows the database's clock").isAfter(older.first());
    newer.assertSentOnceUntil(newer.first().plusSeconds(3));

    ExtendedServer.setProcessClock("+0");
    older.assertSentOnceUntil(clock.instant());
    newer.assertSentOnceUntil(clock.instant());
  }

  private static SteadySchedule eachSecond(TestDomain domain) {
    return SteadySchedule.create(
        RestQueue.in(domain, Map.of()), Duration.ofSeconds(1), Map.of("every", "PT1S"));
  }
}

package io.restante.test.schedule.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.OnOwnServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.queue.RestQueue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sets the clock of a server process back with libfaketime. Unlike the adjustable clock, this also
 * affects the timers of the JVM. Nodes of tests do due work also if the database has another time.
 */
@Tag("system")
@OnOwnServer
class ClockSetBackIT {
  /** The dynamic linker replaces {@code $LIB} with the directory of the architecture. */
  private static final String LIBRARY = "/usr/$LIB/faketime/libfaketimeMT.so.1";

  private final Clock clock = Clock.systemUTC();
  @TempDir Path directory;

  @Test
  void dueWorkContinuesAndRepeatsNothing() throws IOException {
    try (OwnServer own =
        OwnServer.builder()
            .environment("LD_PRELOAD", LIBRARY)
            .environment("FAKETIME_TIMESTAMP_FILE", setOffset("+0").toString())
            .environment("FAKETIME_CACHE_DURATION", "1")
            .environment("FAKETIME_DONT_FAKE_MONOTONIC", "1")
            // With this fix of libfaketime, timed waits of the JVM return at once.
            .environment("FAKETIME_FORCE_MONOTONIC_FIX", "0")
            .start()) {
      TestDomain domain = TestDomain.newDomain(own.admin(0));
      SteadySchedule older = eachSecond(domain);
      older.awaitSent(older.first().plusSeconds(1));

      setOffset("-5m");
      await("libfaketime has set the clock back")
          .atMost(Duration.ofMinutes(1))
          .until(() -> serverTime(domain).isBefore(older.first()));
      SteadySchedule newer = eachSecond(domain);
      newer.awaitSent(newer.first());
      long sent = older.queue().counter("storedMessages");
      newer.assertSentOnceUntil(newer.first().plusSeconds(3));
      assertThat(older.queue().counter("storedMessages")).isPositive().isEqualTo(sent);

      setOffset("+0");
      older.assertSentOnceUntil(clock.instant());
      newer.assertSentOnceUntil(clock.instant());
    }
  }

  private static SteadySchedule eachSecond(TestDomain domain) {
    return SteadySchedule.create(
        RestQueue.in(domain, Map.of()), Duration.ofSeconds(1), Map.of("every", "PT1S"));
  }

  private static Instant serverTime(TestDomain domain) {
    return Instant.parse(
        RestQueue.in(domain, Map.of()).enqueue("now").expect(201).text("enqueuedAt"));
  }

  private Path setOffset(String offset) throws IOException {
    return Files.move(
        Files.writeString(directory.resolve("new"), offset),
        directory.resolve("offset"),
        StandardCopyOption.ATOMIC_MOVE);
  }
}

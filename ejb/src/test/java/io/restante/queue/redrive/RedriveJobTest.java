package io.restante.queue.redrive;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.access.Protection;
import io.restante.queue.QueueAddress;
import io.restante.queue.store.QueueEntry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RedriveJobTest {
  private static final Instant T0 = Instant.parse("2026-01-01T00:00:00Z");
  private static final QueueEntry QUEUE =
      new QueueEntry(1, new QueueAddress("main", "orders"), "incarnation", Protection.NONE);

  @Test
  void jobReachesAHighRateAlthoughTheTimerRunsOnceASecond() {
    RedriveJob job = job(10_000);

    long redriven = 0;
    for (int second = 0; second <= 10; second++) {
      redriven += runDue(job, 500, T0.plusSeconds(second));
    }

    assertThat(redriven).isBetween(100_000L, 100_500L);
  }

  @Test
  void lateTimerDoesNotLowerTheRate() {
    RedriveJob job = job(100);

    long redriven = runDue(job, 100, T0);
    for (int second = 1; second <= 10; second++) {
      redriven += runDue(job, 100, T0.plusSeconds(second).plusMillis(second % 3));
    }

    assertThat(redriven).isEqualTo(1_100);
  }

  @Test
  void frequentRunsDoNotRaiseTheRate() {
    RedriveJob job = job(100);

    long redriven = 0;
    for (int millis = 0; millis <= 10_000; millis += 10) {
      redriven += runDue(job, 100, T0.plusMillis(millis));
    }

    assertThat(redriven).isEqualTo(1_100);
  }

  @Test
  void jobDoesNotCatchUpAfterAnHourWithoutServers() {
    RedriveJob job = job(100);
    runDue(job, 100, T0);

    assertThat(runDue(job, 100, T0.plus(Duration.ofHours(1)))).isEqualTo(200);
  }

  @Test
  void refusedJobWaitsLongerEachTimeUpToAMinute() {
    RedriveJob job = job(100);
    Instant now = T0;
    List<Long> waits = new ArrayList<>();
    for (int i = 0; i < 9; i++) {
      assertThat(job.postpone(now)).as("first refusal").isEqualTo(i == 0);
      Instant due = now;
      while (!job.isDue(due)) {
        due = due.plusSeconds(1);
      }
      waits.add(Duration.between(now, due).toSeconds());
      now = due;
    }

    assertThat(waits).containsExactly(1L, 1L, 2L, 4L, 8L, 16L, 32L, 60L, 60L);
  }

  @Test
  void resumedJobBeginsAgainWithAShortWait() {
    RedriveJob job = job(100);
    assertThat(job.resume()).isFalse();
    job.postpone(T0);
    job.postpone(T0.plusSeconds(40));

    assertThat(job.resume()).isTrue();
    assertThat(job.resume()).isFalse();

    assertThat(job.postpone(T0.plusSeconds(50))).isTrue();
    assertThat(job.isDue(T0.plusSeconds(51))).isTrue();
  }

  /** Runs all batches that the job allows now. Returns how many messages they redrive. */
  private static long runDue(RedriveJob job, long batch, Instant now) {
    long redriven = 0;
    while (job.isDue(now)) {
      job.scheduleNext(batch, now);
      redriven += batch;
    }
    return redriven;
  }

  private static RedriveJob job(int ratePerSecond) {
    return new RedriveJob(
        "id",
        "principal",
        QUEUE,
        new RedriveOptions(
            new RedriveFilter(null, null, null, null),
            1_000_000,
            ratePerSecond,
            null,
            false,
            false),
        1_000_000,
        T0);
  }
}

package io.restante.platform.flush;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class SharedFlushesTest {
  private final Queue<Runnable> tasks = new ArrayDeque<>();
  private final AtomicLong count = new AtomicLong();

  private Callable<Long> flush = count::incrementAndGet;

  private final SharedFlushes flushes =
      new SharedFlushes(() -> flush.call(), tasks::add, Duration.ZERO, Duration.ZERO);

  @Test
  void callersShareAFlushThatHasNotBegun() {
    List<CompletableFuture<Long>> callers = List.of(flushes.join(), flushes.join());

    tasks.remove().run();

    assertThat(callers).allSatisfy(caller -> assertThat(caller).isCompletedWithValue(1L));
    assertThat(tasks).isEmpty();
  }

  @Test
  void callerDuringAFlushWaitsForTheNext() {
    List<CompletableFuture<Long>> late = new ArrayList<>();
    flush =
        () -> {
          late.add(flushes.join());
          return count.incrementAndGet();
        };
    CompletableFuture<Long> first = flushes.join();

    tasks.remove().run();
    assertThat(first).isCompletedWithValue(1L);
    assertThat(late.get(0)).isNotDone();

    tasks.remove().run();
    assertThat(late.get(0)).isCompletedWithValue(2L);
  }

  @Test
  void stalledFlushDoesNotHoldTheNext() {
    flush =
        () -> {
          flush = count::incrementAndGet;
          CompletableFuture<Long> late = flushes.join();
          tasks.remove().run();
          return late.getNow(0L) + 10;
        };
    CompletableFuture<Long> stalled = flushes.join();

    tasks.remove().run();

    assertThat(stalled).isCompletedWithValue(11L);
  }

  @Test
  void failureReachesOnlyTheCallersOfItsFlush() {
    flush =
        () -> {
          flush = count::incrementAndGet;
          throw new SQLException();
        };
    CompletableFuture<Long> failed = flushes.join();
    tasks.remove().run();
    CompletableFuture<Long> next = flushes.join();
    tasks.remove().run();

    assertThat(failed).isCompletedExceptionally();
    assertThat(next).isCompletedWithValue(1L);
  }

  @Test
  void callerGivesUpAfterTheTimeout() {
    assertThatThrownBy(flushes::await).hasCauseInstanceOf(TimeoutException.class);
  }
}

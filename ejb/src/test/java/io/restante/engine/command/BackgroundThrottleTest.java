package io.restante.engine.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.engine.pipeline.RequestSize;
import io.restante.engine.resource.ResourceId;
import io.restante.engine.resource.ResourceKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class BackgroundThrottleTest {
  private static final long LOCKED = 7;

  private final List<Integer> chunks = new ArrayList<>();
  private final List<Long> submitted = new ArrayList<>();
  private final CompletableFuture<Long> lock = new CompletableFuture<>();

  private final BackgroundThrottle throttle =
      new BackgroundThrottle(
          new BackgroundThrottle.Limits(4, 3, Duration.ofMillis(1), Duration.ofMinutes(1)),
          submissions -> {
            int before = submitted.size();
            submissions.run();
            chunks.add(submitted.size() - before);
          });

  private record Sweep(long mailbox, int units) implements Command<Long> {
    @Override
    public Collection<ResourceId> resources() {
      return List.of(ResourceKind.MAILBOX.resource(mailbox));
    }

    @Override
    public RequestSize size() {
      return new RequestSize(units, 0);
    }

    @Override
    public void declare(UnitOfWork work) {}

    @Override
    public Long execute(UnitOfWork work) {
      return mailbox;
    }
  }

  @Test
  void chunksEndAtTheirUnitsAndALargeCommandRunsAlone() {
    List<CompletableFuture<Long>> outcomes =
        run(new Sweep(1, 2), new Sweep(2, 2), new Sweep(3, 1), new Sweep(4, 500), new Sweep(5, 1));

    assertThat(chunks).containsExactly(2, 1, 1, 1);
    assertThat(outcomes).map(CompletableFuture::join).containsExactly(1L, 2L, 3L, 4L, 5L);
  }

  @Test
  void lockedResourceGetsNoFurtherCommandsUntilItIsFree() {
    CompletableFuture<Long> stalled = run(new Sweep(LOCKED, 1)).get(0);

    List<CompletableFuture<Long>> later = run(new Sweep(LOCKED, 1), new Sweep(1, 1));

    assertThat(stalled).isNotDone();
    assertThat(later.get(0)).isCompletedExceptionally();
    assertThat(later.get(1)).isCompletedWithValue(1L);

    lock.complete(LOCKED);

    assertThat(stalled).isCompletedWithValue(LOCKED);
    assertThat(run(new Sweep(LOCKED, 1)).get(0)).isCompletedWithValue(LOCKED);
    assertThat(submitted).containsExactly(LOCKED, 1L, LOCKED);
  }

  @Test
  void stalledCommandsHaveALimit() {
    run(new Sweep(LOCKED, 1), new Sweep(LOCKED, 1), new Sweep(LOCKED, 1));

    assertThat(run(new Sweep(1, 1)).get(0)).isCompletedExceptionally();

    lock.completeExceptionally(new IllegalStateException());

    assertThat(run(new Sweep(1, 1)).get(0)).isCompletedWithValue(1L);
  }

  private List<CompletableFuture<Long>> run(Sweep... commands) {
    return throttle.run(
        List.of(commands),
        command -> {
          long mailbox = command.execute(null);
          submitted.add(mailbox);
          return mailbox == LOCKED ? lock : CompletableFuture.completedFuture(mailbox);
        });
  }
}

package io.restante.transaction.lastresource.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class StarvationGuardTest {
  private final DecisionFailure failure =
      DecisionFailure.unavailable("Shop", new SQLException("No answer", "08006"));

  private final Queue<Runnable> later = new ArrayDeque<>();
  private final Queue<CompletableFuture<Void>> preparations = new ArrayDeque<>();

  @Test
  void quickFailureLetsTheNextTransactionWait() {
    StarvationGuard guard = guard(Duration.ofHours(1));

    assertThatThrownBy(() -> guard.await(this::fail)).isSameAs(failure);

    assertThat(guard.await(() -> "answer")).isEqualTo("answer");
    assertThat(later).isEmpty();
  }

  @Test
  void afterATimeoutNoTransactionWaitsUntilThePreparationHasSucceeded() {
    StarvationGuard guard = guard(Duration.ZERO);
    assertThatThrownBy(() -> guard.await(this::fail))
        .hasMessageContainingAll("No answer.", "PgBouncer", "two more for each node")
        .hasNoCause();

    later.remove().run();
    preparations.remove().completeExceptionally(failure);
    later.remove().run();
    assertThatThrownBy(() -> guard.await(() -> "answer")).hasMessageContaining("PgBouncer");
    preparations.remove().complete(null);

    assertThat(guard.await(() -> "answer")).isEqualTo("answer");
    assertThat(later).isEmpty();
  }

  private StarvationGuard guard(Duration timeout) {
    return new StarvationGuard(
        () -> {
          CompletableFuture<Void> next = new CompletableFuture<>();
          preparations.add(next);
          return next;
        },
        timeout,
        later::add);
  }

  private String fail() {
    throw failure;
  }
}

package io.restante.engine.body;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ByteSemaphoreTest {
  private final ByteSemaphore memory = new ByteSemaphore(10, 2, Duration.ofMinutes(1));

  @Test
  void sharesAreGrantedInTheOrderOfTheirRequests() {
    ByteSemaphore.Share first = memory.ask(6);
    ByteSemaphore.Share second = memory.ask(6);
    ByteSemaphore.Share small = memory.ask(1);
    assertThat(Stream.of(first, second, small).map(ByteSemaphoreTest::isGranted))
        .containsExactly(true, false, false);

    first.release();

    assertThat(Stream.of(second, small)).allMatch(ByteSemaphoreTest::isGranted);
  }

  @Test
  void shareAboveTheLimitIsGrantedAlone() {
    ByteSemaphore.Share small = memory.ask(1);
    ByteSemaphore.Share huge = memory.ask(50);
    assertThat(isGranted(huge)).isFalse();

    small.release();

    assertThat(isGranted(huge)).isTrue();
  }

  @Test
  void secondReleaseFreesNothing() {
    memory.ask(5);
    ByteSemaphore.Share share = memory.ask(5);

    share.release();
    share.release();

    assertThat(isGranted(memory.ask(6))).isFalse();
  }

  @Test
  void oneWaiterTooManyIsRefusedAtOnce() {
    List.of(10, 1, 1).forEach(memory::ask);

    assertThatThrownBy(() -> memory.await(1)).hasMessageContaining("too many large messages");
  }

  @Test
  void waitHasALimit() {
    ByteSemaphore impatient = new ByteSemaphore(10, 2, Duration.ofMillis(1));
    impatient.ask(10);

    assertThatThrownBy(() -> impatient.await(1)).hasMessageContaining("too many large messages");
  }

  @Test
  void shareWithoutWaitGrowsToThreeTimesTheLimit() {
    ByteSemaphore.Share share = memory.withoutWait();

    assertThat(share.atLeast(30)).isTrue();
    assertThat(share.atLeast(31)).isFalse();
    ByteSemaphore.Share next = memory.ask(5);
    assertThat(share.resize(5)).isTrue();
    assertThat(isGranted(next)).isTrue();
  }

  private static boolean isGranted(ByteSemaphore.Share share) {
    CompletableFuture<Void> granted = share.granted().toCompletableFuture();
    return granted.isDone() && !granted.isCompletedExceptionally();
  }
}

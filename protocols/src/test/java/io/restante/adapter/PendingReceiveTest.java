package io.restante.adapter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.access.Caller;
import io.restante.amqp.ManualThreads;
import io.restante.protocol.lease.LeaseOwner;
import java.time.Duration;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The request of an idle consumer between the calls of the adapter module. */
class PendingReceiveTest {
  private static final Duration CALL = Duration.ofSeconds(10);

  private final ManualThreads threads = new ManualThreads();
  private final PendingReceive receive = new PendingReceive(new Owner(), null, 1, true);
  private boolean waitHasEnded;

  @Test
  void nextCallContinuesTheWaitAndMayLease() {
    returnFromAWait();

    assertThat(receive.resume(1, CALL)).isTrue();
    threads.pass(CALL);

    assertThat(waitHasEnded).isFalse();
    assertThat(receive.isThere()).isTrue();
  }

  @Test
  void arrivalBetweenTwoCallsLeasesNothingAndLetsTheNextCallRead() {
    returnFromAWait();

    assertThat(receive.isThere()).isFalse();
    assertThat(receive.resume(1, CALL)).isFalse();
  }

  @Test
  void waitEndsIfNoCallFollows() {
    returnFromAWait();

    threads.pass(Duration.ofMillis(500));

    assertThat(waitHasEnded).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"1, 0", "1, 999", "2, 10000"})
  void shortOrDifferentCallReadsAgain(int messages, int millis) {
    returnFromAWait();

    assertThat(receive.resume(messages, Duration.ofMillis(millis))).isFalse();
    assertThat(waitHasEnded).isTrue();
  }

  @Test
  void callWhoseTimeEndsDuringAReadGetsTheResultOfThatRead() {
    findNothing();
    assertThat(receive.isThere()).isTrue();

    assertThat(receive.suspend()).isFalse();

    assertThat(receive.isThere()).isTrue();
    findNothing();
    assertThat(receive.hasWaitedInVain()).isTrue();
    assertThat(waitHasEnded).isTrue();
  }

  @Test
  void interruptFailsTheCall() {
    findNothing();
    Thread.currentThread().interrupt();
    try {
      assertThatThrownBy(() -> receive.await(CALL)).hasMessageContaining("interrupted");
    } finally {
      assertThat(Thread.interrupted()).isTrue();
    }
    assertThat(waitHasEnded).isTrue();
  }

  private void findNothing() {
    receive.waits(() -> waitHasEnded = true);
  }

  private void returnFromAWait() {
    findNothing();
    assertThat(receive.await(Duration.ZERO)).isEmpty();
  }

  private final class Owner implements LeaseOwner {
    @Override
    public Caller owner() {
      return new Caller("principal");
    }

    @Override
    public Executor executor() {
      return threads;
    }

    @Override
    public void later(Duration delay, Runnable task) {
      threads.schedule(delay, task);
    }

    @Override
    public long now() {
      return threads.ticker().nanos();
    }
  }
}

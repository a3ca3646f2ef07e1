package io.restante.delivery.deadletter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.error.ValidationFailedException;
import org.junit.jupiter.api.Test;

class DeadLetterBackoffTest {
  private static final long SECOND = 1_000_000_000;

  private final DeadLetterBackoff refusals = new DeadLetterBackoff(0);

  @Test
  void refusedDeadLetterIsTriedAgainOnlyAfterAPassHasGotPastAll() {
    refusals.add(1, new ValidationFailedException("payload", "is too large"), 0);
    refusals.begin(100 * SECOND);
    refusals.complete(100 * SECOND);
    refusals.begin(609 * SECOND);
    assertThat(refusals.has(1)).isTrue();

    refusals.begin(610 * SECOND);
    assertThat(refusals.has(1)).isFalse();
  }

  @Test
  void routeThatHasWaitedForALockLeavesTimeToTheOthers() {
    RestanteException locked = new RestanteException(ErrorCode.UNAVAILABLE, "Locked.");
    refusals.begin(0);
    assertThatThrownBy(() -> refusals.add(1, locked, 5 * SECOND)).isSameAs(locked);
    refusals.pause(true, 5 * SECOND);

    assertThat(refusals.begin(31 * SECOND)).isFalse();
    assertThat(refusals.begin(32 * SECOND)).isTrue();
  }
}

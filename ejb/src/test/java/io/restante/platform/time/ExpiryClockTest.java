package io.restante.platform.time;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExpiryClockTest {
  private static final Duration STEP = Duration.ofDays(8);

  private Instant right = Instant.parse("2027-01-01T00:00:00Z");
  private Duration error = Duration.ZERO;
  private long nanos;
  private final ExpiryClock clock =
      new ExpiryClock(this::node, UnaryOperator.identity(), () -> nanos);

  @Test
  void nothingIsOldBeforeTheFirstComparison() {
    assertThat(clock.deletionTime()).isEqualTo(Instant.EPOCH);
    assertThat(clock.laterTime()).isEqualTo(right);
  }

  @Test
  void stepAndCorrectionCountWithoutAnotherQuery() {
    clock.learn(right, nanos);
    pass(Duration.ofHours(1));
    assertThat(clock.deletionTime()).isEqualTo(right);

    error = STEP;
    assertThat(clock.deletionTime()).isEqualTo(Instant.EPOCH);
    assertThat(clock.read().earlierTime()).isEqualTo(right);
    assertThat(clock.laterTime()).isEqualTo(node());
    assertThatThrownBy(clock::requireAgreedTime).hasMessageContaining("clocks");

    error = STEP.negated();
    assertThat(clock.deletionTime()).isEqualTo(Instant.EPOCH);
    assertThat(clock.laterTime()).isEqualTo(right);

    error = Duration.ofSeconds(2);
    assertThat(clock.requireAgreedTime()).isEqualTo(node());
  }

  @ParameterizedTest
  @ValueSource(ints = {8, -8})
  void nodeWhoseClockHasSteppedWorksByTheDatabase(int days) {
    clock.learn(right, nanos);

    error = Duration.ofDays(days);
    assertThat(clock.clock().instant()).isEqualTo(right);
    pass(Duration.ofHours(1));
    clock.learn(right, nanos);

    assertThat(clock.clock().instant()).isEqualTo(right);
    assertThat(clock.clockForExpiry().instant()).isEqualTo(days > 0 ? node() : right);
  }

  @ParameterizedTest
  @ValueSource(ints = {8, -8})
  void nodeIgnoresAStepOfTheDatabase(int days) {
    clock.learn(right, nanos);
    pass(Duration.ofHours(1));

    clock.learn(right.plus(Duration.ofDays(days)), nanos);

    assertThat(clock.clock().instant()).isEqualTo(right);
    assertThat(clock.clockForExpiry().instant()).isEqualTo(right);
    assertThat(clock.deletionTime()).isEqualTo(Instant.EPOCH);
  }

  @Test
  void nodeThatStartsWithADifferenceWorksByTheEarlierClock() {
    error = STEP;
    clock.learn(right, nanos);
    assertThat(clock.clock().instant()).isEqualTo(right);
    assertThat(clock.clockForExpiry().instant()).isEqualTo(node());

    error = STEP.negated();
    assertThat(clock.clock().instant()).isEqualTo(node());
    assertThat(clock.laterTime()).isEqualTo(right);
  }

  @Test
  void stepOfBothClocksCountsFromTheNextComparison() {
    clock.learn(right, nanos);
    error = STEP;
    clock.learn(node(), nanos);
    assertThat(clock.read()).isEqualTo(ClockReading.agreed(node()));

    error = STEP.multipliedBy(2);
    assertThat(clock.clock().instant()).isEqualTo(right.plus(STEP));
  }

  @Test
  void slowQueryIsNoSkew() {
    long before = nanos;
    Instant answer = right.plusSeconds(5);
    pass(Duration.ofSeconds(10));
    clock.learn(answer, before);

    assertThat(clock.read().agrees()).isTrue();
  }

  @Test
  void clockForTestsIsExempt() {
    ExpiryClock adjusted = new ExpiryClock(() -> right.plus(STEP), time -> right, () -> nanos);
    adjusted.learn(right, nanos);

    assertThat(adjusted.deletionTime()).isEqualTo(right.plus(STEP));
    assertThat(adjusted.skew()).isEqualTo(STEP);
  }

  private Instant node() {
    return right.plus(error);
  }

  private void pass(Duration time) {
    right = right.plus(time);
    nanos += time.toNanos();
  }
}

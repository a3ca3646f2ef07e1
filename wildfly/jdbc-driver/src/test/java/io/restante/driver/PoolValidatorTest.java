package io.restante.driver;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class PoolValidatorTest {
  private final AtomicLong generation = new AtomicLong();
  private final AtomicLong nanos = new AtomicLong();
  private int pings;

  @Test
  void poolCausesOnePingInTenSeconds() throws SQLException {
    PoolValidator member = idle();
    assertThat(member.isValid(this::ping)).isTrue();
    assertThat(pings).isZero();

    nanos.addAndGet(PoolValidator.PING_INTERVAL.toNanos());

    assertThat(member.isValid(this::ping)).isTrue();
    assertThat(member.isValid(this::ping)).isTrue();
    assertThat(pings).isOne();
  }

  @Test
  void fatalErrorReplacesEachOtherConnectionWhenItIsIdle() throws SQLException {
    PoolValidator idle = idle();
    PoolValidator busy = inUse();
    PoolValidator neverTaken = new PoolValidator(generation, nanos::get);

    inUse().closed();

    assertThat(neverTaken.isValid(this::ping)).isFalse();
    assertThat(idle.isValid(this::ping)).isFalse();
    assertThat(busy.isValid(this::ping)).isTrue();
    busy.returned();
    assertThat(busy.isValid(this::ping)).isFalse();
    assertThat(pings).isOne();
  }

  @Test
  void lateErrorOfAnOldConnectionLeavesTheNewOnes() throws SQLException {
    PoolValidator old = inUse();
    inUse().closed();
    PoolValidator fresh = idle();

    old.closed();

    assertThat(fresh.isValid(this::ping)).isTrue();
  }

  @Test
  void onlyTheFirstSilentConnectionGetsAPing() throws SQLException {
    PoolValidator first = idle();
    PoolValidator second = idle();
    nanos.addAndGet(PoolValidator.PING_INTERVAL.toNanos());

    assertThat(first.isValid(() -> false)).isFalse();

    assertThat(second.isValid(this::ping)).isFalse();
    assertThat(pings).isZero();
  }

  @Test
  void refusedCommitAndIdleTimeoutLeaveTheOthers() throws SQLException {
    PoolValidator other = idle();
    PoolValidator refused = inUse();

    refused.commitRefused();
    refused.closed();
    idle().closed();

    assertThat(other.isValid(this::ping)).isTrue();
  }

  private PoolValidator inUse() {
    PoolValidator member = new PoolValidator(generation, nanos::get);
    member.taken();
    return member;
  }

  private PoolValidator idle() {
    PoolValidator member = inUse();
    member.returned();
    return member;
  }

  private boolean ping() {
    pings++;
    return true;
  }
}

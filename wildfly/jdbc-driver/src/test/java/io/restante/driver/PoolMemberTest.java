package io.restante.driver;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class PoolMemberTest {
  private final AtomicLong generation = new AtomicLong();
  private final AtomicLong nanos = new AtomicLong();
  private int pings;

  @Test
  void poolCausesOnePingInTenSeconds() throws SQLException {
    PoolMember member = idle();
    assertThat(member.isValid(this::ping)).isTrue();
    assertThat(pings).isZero();

    nanos.addAndGet(PoolMember.BETWEEN_PINGS.toNanos());

    assertThat(member.isValid(this::ping)).isTrue();
    assertThat(member.isValid(this::ping)).isTrue();
    assertThat(pings).isOne();
  }

  @Test
  void fatalErrorReplacesEachOtherConnectionWhenItIsIdle() throws SQLException {
    PoolMember idle = idle();
    PoolMember busy = inUse();
    PoolMember neverTaken = new PoolMember(generation, nanos::get);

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
    PoolMember old = inUse();
    inUse().closed();
    PoolMember fresh = idle();

    old.closed();

    assertThat(fresh.isValid(this::ping)).isTrue();
  }

  @Test
  void onlyTheFirstSilentConnectionGetsAPing() throws SQLException {
    PoolMember first = idle();
    PoolMember second = idle();
    nanos.addAndGet(PoolMember.BETWEEN_PINGS.toNanos());

    assertThat(first.isValid(() -> false)).isFalse();

    assertThat(second.isValid(this::ping)).isFalse();
    assertThat(pings).isZero();
  }

  @Test
  void refusedCommitAndIdleTimeoutLeaveTheOthers() throws SQLException {
    PoolMember other = idle();
    PoolMember refused = inUse();

    refused.commitRefused();
    refused.closed();
    idle().closed();

    assertThat(other.isValid(this::ping)).isTrue();
  }

  private PoolMember inUse() {
    PoolMember member = new PoolMember(generation, nanos::get);
    member.taken();
    return member;
  }

  private PoolMember idle() {
    PoolMember member = inUse();
    member.returned();
    return member;
  }

  private boolean ping() {
    pings++;
    return true;
  }
}

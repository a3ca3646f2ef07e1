package io.restante.client.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.client.concurrent.Deadline;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class LeaseTest {
  private static final Duration HOUR = Duration.ofHours(1);

  @Test
  void aLateRenewalDoesNotRestoreALostLease() {
    Lease lease = new Lease("token", Deadline.in(Duration.ZERO), HOUR);

    lease.renewed(Deadline.in(HOUR));

    assertThat(lease.isHeld()).isFalse();
  }

  @Test
  void aDecisionDuringAnAtomicCommandStands() {
    Lease lease = new Lease("token", Deadline.in(HOUR), HOUR);
    lease.committing(true);
    assertThat(lease.decide()).isTrue();

    lease.committing(false);

    assertThat(lease.decide()).isFalse();
  }
}

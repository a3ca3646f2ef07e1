package io.restante.delivery.mailbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.delivery.mailbox.ForwardEnvelopesCommand.Outcome;
import io.restante.error.ErrorCode;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ForwardScanTest {
  private static final long SECOND = Duration.ofSeconds(1).toNanos();
  private static final Outcome FULL = Outcome.refused(ErrorCode.RESOURCE_EXHAUSTED);
  private static final Outcome STUCK =
      new Outcome(199, Map.of("ann", ErrorCode.STORAGE_DAMAGED), null);

  private final ForwardScan scan = new ForwardScan(1);

  @Test
  void keepsNothingWhileAllEnvelopesAreForwarded() {
    assertThat(scan.after(new ForwardPage(200, 200, true), new Outcome(200, Map.of(), null), 0))
        .isNull();

    assertThat(scan.isNew()).isTrue();
    assertThat(scan.position()).isZero();
  }

  @Test
  void passesAStuckSenderUntilItHasReachedTheEndAndPaused() {
    scan.after(new ForwardPage(200, 200, true), STUCK, 0);

    assertThat(scan.position()).isEqualTo(200);
    assertThat(scan.passes("ann")).isTrue();
    assertThat(scan.passes("bob")).isFalse();
    assertThat(scan.continues(1, 100 * SECOND)).isTrue();
    assertThat(scan.continues(2, 0)).isFalse();

    assertThat(scan.after(ForwardPage.EMPTY, Outcome.NOTHING, 100 * SECOND))
        .isEqualTo(ErrorCode.STORAGE_DAMAGED);

    assertThat(scan.position()).isEqualTo(200);
    assertThat(scan.continues(1, 100 * SECOND)).isTrue();
    assertThat(scan.continues(1, 101 * SECOND)).isFalse();
  }

  @Test
  void readsARefusedPageAgain() {
    scan.after(new ForwardPage(200, 200, true), STUCK, 0);

    scan.after(new ForwardPage(400, 200, true), FULL, 0);

    assertThat(scan.position()).isEqualTo(200);
  }

  @Test
  void pausesLongerAfterEachRefusalUpToALimit() {
    scan.after(ForwardPage.EMPTY, FULL, 0);
    assertThat(scan.pauses(0)).isTrue();
    assertThat(scan.pauses(SECOND)).isFalse();

    for (int i = 0; i < 100; i++) {
      scan.after(ForwardPage.EMPTY, FULL, 0);
    }

    assertThat(scan.pauses(7 * SECOND)).isTrue();
    assertThat(scan.pauses(8 * SECOND)).isFalse();
  }
}

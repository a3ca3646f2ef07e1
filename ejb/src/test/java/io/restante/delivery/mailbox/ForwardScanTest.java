package io.restante.delivery.mailbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.delivery.mailbox.ForwardEnvelopesCommand.Outcome;
import io.restante.error.ErrorCode;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ForwardScanTest {
  private static final long SECOND = Duration.ofSeconds(1).toNanos();
  private static final Outcome FULL = Outcome.refused(ErrorCode.RESOURCE_EXHAUSTED);
  private static final Outcome STUCK =
      new Outcome(199, Map.of("ann", ErrorCode.STORAGE_DAMAGED), null);

  private final ForwardScan scan = new ForwardScan(1);

  @Test
  void keepsNothingWhileAllEnvelopesAreForwarded() {
    assertThat(
            scan.after(
                new ForwardPage(200, 200, true, Set.of()), new Outcome(200, Map.of(), null), 0))
        .isNull();

    assertThat(scan.isNew()).isTrue();
    assertThat(scan.position()).isZero();
  }

  @Test
  void passesAStuckSenderUntilItHasReachedTheEndAndPaused() {
    scan.after(new ForwardPage(200, 200, true, Set.of()), STUCK, 0);

    assertThat(scan.position()).isEqualTo(200);
    assertThat(scan.passes("ann")).isTrue();
    assertThat(scan.passes("bob")).isFalse();
    assertThat(scan.continues(1, 100 * SECOND)).isTrue();
    assertThat(scan.continues(2, 0)).isFalse();

    assertThat(scan.after(ForwardPage.EMPTY, Outcome.NOTHING, 100 * SECOND))
        .isEqualTo("STORAGE_DAMAGED");

    assertThat(scan.position()).isEqualTo(200);
    assertThat(scan.continues(1, 100 * SECOND)).isTrue();
    assertThat(scan.continues(1, 101 * SECOND)).isFalse();
  }

  @Test
  void readsARefusedPageAgain() {
    scan.after(new ForwardPage(200, 200, true, Set.of()), STUCK, 0);

    scan.after(new ForwardPage(400, 200, true, Set.of()), FULL, 0);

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

  @Test
  void passesASenderAtItsShareAndChecksItDuringALongPause() {
    ForwardPage large = new ForwardPage(60_000, 60_000, true, Set.of("ann"));

    assertThat(scan.after(large, Outcome.NOTHING, 0)).isEqualTo("SHARE_EXHAUSTED");
    assertThat(scan.passes("ann")).isTrue();
    assertThat(scan.isNew()).isFalse();
    assertThat(scan.takeSendersToCheck(SECOND)).as("before the end of the mailbox").isEmpty();

    scan.after(ForwardPage.EMPTY, Outcome.NOTHING, SECOND);
    assertThat(scan.continues(1, 30 * SECOND)).isTrue();
    assertThat(scan.takeSendersToCheck(2 * SECOND)).containsExactly("ann");
    assertThat(scan.takeSendersToCheck(2 * SECOND)).isEmpty();
    assertThat(scan.takeSendersToCheck(3 * SECOND)).containsExactly("ann");
  }

  @Test
  void showsAStuckEnvelopeBeforeAShare() {
    assertThat(scan.after(new ForwardPage(200, 200, true, Set.of("bob")), STUCK, 0))
        .isEqualTo("STORAGE_DAMAGED");
  }
}

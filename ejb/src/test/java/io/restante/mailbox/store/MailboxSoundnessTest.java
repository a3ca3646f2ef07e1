package io.restante.mailbox.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.engine.consistency.CounterComparison;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.MailboxSettings;
import io.restante.mailbox.Submission;
import io.restante.mailbox.administration.MailboxTotals;
import io.restante.platform.keys.KeyedDigest;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class MailboxSoundnessTest {
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

  private final Mailbox mailbox = new Mailbox(1, "m", MailboxSettings.defaults(), NOW);

  @Test
  void removingAnEnvelopeTwiceIsRefused() {
    EnvelopeHead held = accept("a", 3);
    mailbox.release(held);

    assertRecoveryRequired(held);
    assertThat(mailbox.isEmpty()).isTrue();
  }

  @Test
  void removingMoreBytesThanTheMailboxHasIsRefused() {
    accept("a", 3);

    assertRecoveryRequired(
        accept(new Mailbox(1, "other", MailboxSettings.defaults(), NOW), "b", 4));
    assertThat(mailbox.hasRoomFor(1, 0)).isTrue();
    assertThat(mailbox.isEmpty()).isFalse();
  }

  @Test
  void removingTheLastEnvelopeMustLeaveNoBytes() {
    accept("a", 3);

    assertRecoveryRequired(
        accept(new Mailbox(1, "other", MailboxSettings.defaults(), NOW), "b", 2));
  }

  @Test
  void countersAreConsistentIfTheyMatchTheRowsAndNoSequenceIsUsedTwice() {
    MailboxTotals rows = new MailboxTotals(2, 10, 0, 5);

    assertThat(count(new MailboxTotals(2, 10, 0, 5), rows).isConsistent()).isTrue();
    assertThat(count(new MailboxTotals(2, 10, 0, 9), rows).isConsistent()).isTrue();
    assertThat(count(new MailboxTotals(2, 10, 0, 4), rows).isConsistent()).isFalse();
    assertThat(count(new MailboxTotals(3, 10, 0, 5), rows).isConsistent()).isFalse();
    assertThat(count(new MailboxTotals(2, 9, 0, 5), rows).isConsistent()).isFalse();
    assertThat(count(new MailboxTotals(2, 10, 1, 5), rows).isConsistent()).isFalse();
    assertThat(rows.notBelow(new MailboxTotals(0, 0, 0, 9)).nextSequence()).isEqualTo(9);
    assertThat(rows.notBelow(new MailboxTotals(0, 0, 0, 4)).nextSequence()).isEqualTo(5);
  }

  private static CounterComparison<MailboxTotals> count(
      MailboxTotals counters, MailboxTotals rows) {
    return new CounterComparison<>("d", "m", null, counters, rows, 0, 0, 0, 0);
  }

  private void assertRecoveryRequired(EnvelopeHead envelope) {
    assertThatThrownBy(() -> mailbox.release(envelope))
        .isInstanceOfSatisfying(
            RestanteException.class,
            e -> {
              assertThat(e.code()).isEqualTo(ErrorCode.RECOVERY_REQUIRED);
              assertThat(e.retryAfter()).isPresent();
            });
  }

  private EnvelopeHead accept(String id, int bytes) {
    return accept(mailbox, id, bytes);
  }

  private static EnvelopeHead accept(Mailbox mailbox, String id, int bytes) {
    return mailbox
        .accept(
            EnvelopeDraft.of(
                "s",
                Submission.of(new MailboxAddress("d", "m"), id, new byte[bytes]),
                StoredBody.clear(new byte[bytes], KeyedDigest.NONE),
                null,
                null),
            NOW,
            Duration.ofDays(30),
            null)
        .head();
  }
}

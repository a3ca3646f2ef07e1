package io.restante.mailbox.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.mailbox.DiscardReason;
import io.restante.mailbox.EnvelopeOutcome;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoredOutcomeTest {

  private static final Instant EXPIRY = Instant.parse("2027-01-01T00:00:00Z");

  @ParameterizedTest
  @CsvSource({"1, ACKNOWLEDGED,", "2, DISCARDED, OTHER", "3, REPLACED,", "4, EXPIRED,", ",,"})
  void onlyTheDiscardOfAMarkedEnvelopeShowsItsReason(
      Integer code, EnvelopeOutcome outcome, DiscardReason reason) {
    assertThat(StoredOutcome.of(code, DiscardReason.OTHER.code(), EXPIRY, EXPIRY))
        .isEqualTo(new StoredOutcome(outcome, reason, EXPIRY));
  }

  @Test
  void expiryHasItsOwnTimeUnlessARetentionChangeCameFirst() {
    assertThat(StoredOutcome.of(4, 5, EXPIRY, EXPIRY.plusSeconds(5)).time()).isEqualTo(EXPIRY);
    assertThat(StoredOutcome.of(4, 5, EXPIRY, EXPIRY.minusSeconds(5)).time())
        .isEqualTo(EXPIRY.minusSeconds(5));
  }
}

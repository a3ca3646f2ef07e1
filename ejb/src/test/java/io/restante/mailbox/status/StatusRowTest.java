package io.restante.mailbox.status;

import static io.restante.mailbox.EnvelopeState.FINALIZED;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.mailbox.EnvelopeOutcome;
import io.restante.mailbox.EnvelopeState;
import io.restante.mailbox.EnvelopeStatus;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class StatusRowTest {
  private static final Instant ACCEPTED = Instant.parse("2027-01-01T00:00:00Z");
  private static final Instant EXPIRY = ACCEPTED.plusSeconds(60);

  @ParameterizedTest
  @EnumSource(names = {"PENDING", "QUARANTINED"})
  void envelopeWithoutAReportDisappearsWhenItExpires(EnvelopeState state) {
    StatusRow row = new StatusRow(status(state, null, null), false);

    assertThat(row.at(EXPIRY.minusMillis(1))).contains(row.stored());
    assertThat(row.at(EXPIRY)).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(names = {"PENDING", "QUARANTINED"})
  void expiredEnvelopeWithAReportHasNoOutcomeBeforeItsTombstone(EnvelopeState state) {
    StatusRow row = new StatusRow(status(state, null, null), true);

    assertThat(row.at(EXPIRY)).contains(status(FINALIZED, null, null));
  }

  @Test
  void acknowledgementOutlastsTheTimeToLive() {
    StatusRow row = new StatusRow(status(FINALIZED, ACCEPTED, EnvelopeOutcome.ACKNOWLEDGED), false);

    assertThat(row.at(EXPIRY.plusSeconds(1))).contains(row.stored());
  }

  private static EnvelopeStatus status(
      EnvelopeState state, Instant finalizedAt, EnvelopeOutcome outcome) {
    return new EnvelopeStatus("s", "m", state, ACCEPTED, EXPIRY, finalizedAt, true, outcome, null);
  }
}

package io.restante.mailbox.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.engine.prepared.PreparedPartRow;
import io.restante.engine.prepared.RecoveryFacts;
import io.restante.engine.resource.ResourceKind;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The envelope that the recovery reads from the row of a prepared commit. */
class PreparedEnvelopesTest {

  /** Release 5 stores no value for {@code wake}. */
  @ParameterizedTest
  @CsvSource({"false, false", "true, true", ", true"})
  void recoveredEnvelopeWakesUnlessItsSenderDeclined(Boolean stored, String recovered) {
    PreparedPartRow row =
        new PreparedPartRow(
            ResourceKind.MAILBOX.resource(1),
            null,
            "m1",
            0,
            RecoveryFacts.of("00", "alice", "m1", 1, null, null, null, stored),
            new PreparedPartRow.Body("envelope", null, new byte[0]));

    PreparedPartRow again = new PreparedEnvelopes().read(1, List.of(row)).get(0).row();

    assertThat(again.facts().text(7)).isEqualTo(recovered);
  }
}

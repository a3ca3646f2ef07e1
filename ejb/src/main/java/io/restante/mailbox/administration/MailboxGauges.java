package io.restante.mailbox.administration;

import io.restante.gauge.GaugedKind;
import io.restante.gauge.Measure;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import java.util.List;

/** The gauges of mailboxes. They have only totals, because their names can be personal. */
@ApplicationScoped
class MailboxGauges {

  @Produces
  GaugedKind gauges() {
    return new GaugedKind.Unnamed(
        "mailboxes",
        "mailbox r",
        List.of(
            Measure.sum("pending_envelopes", "Pending envelopes", "r.pending_count"),
            Measure.sum("pending_bytes", "Bytes of the pending envelopes", "r.pending_bytes"),
            Measure.sum("quarantined_envelopes", "Envelopes in quarantine", "r.quarantined_count"),
            Measure.quota("Used share of the fullest quota", MailboxList.FULL_PERCENT)));
  }
}

package io.restante.mailbox.administration;

import io.restante.overview.AttentionReason;
import io.restante.overview.Condition;
import io.restante.overview.OverviewPart;
import io.restante.overview.Survey;
import io.restante.overview.Total;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Map;

/** The pending envelopes of mailboxes, and those that need attention. */
@ApplicationScoped
class MailboxOverview implements OverviewPart {

  @Override
  public void addTo(Survey survey) {
    survey
        .rows(new MailboxList())
        .sum(Map.of(Total.PENDING_ENVELOPES, "r.pending_count"))
        .check(
            Condition.since(AttentionReason.INCONSISTENT, "r.inconsistent_since"),
            Condition.since(AttentionReason.FAILING, "w.failing_since").withCode("w.last_error"),
            Condition.nearlyFull(MailboxList.FULL_PERCENT));
  }
}

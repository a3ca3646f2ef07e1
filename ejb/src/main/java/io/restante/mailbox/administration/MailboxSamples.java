package io.restante.mailbox.administration;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.service.AccessControl;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.store.MailboxStore;
import io.restante.sample.SampledKind;
import io.restante.sample.Series;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.EnumSet;
import java.util.Set;

/** The samples of mailboxes. */
@ApplicationScoped
public class MailboxSamples implements SampledKind<MailboxAddress> {
  private static final int CODE = 3;

  private static final String COUNTERS =
      """
      SELECT m.id, m.next_sequence - 1 AS sent, 0 AS leased, NULL AS finished, 0 AS parked,
          m.pending_count AS stored, 0 AS dead, NULL AS oldest_seconds
        FROM mailbox m FORCE INDEX (PRIMARY)
      """;

  @Inject private MailboxStore mailboxes;
  @Inject private AccessControl access;

  @Override
  public int code() {
    return CODE;
  }

  @Override
  public String table() {
    return "mailbox";
  }

  @Override
  public String counters() {
    return COUNTERS;
  }

  @Override
  public Set<Series> series() {
    return EnumSet.of(Series.SENT, Series.FINISHED, Series.STORED);
  }

  @Override
  public long require(Caller caller, MailboxAddress address) {
    access.require(caller, Capability.MAILBOX_MANAGE, address);
    return mailboxes.requireId(address);
  }
}

package io.restante.mailbox.administration;

import io.restante.access.Caller;
import io.restante.engine.resource.ResourceQuery;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.time.Instant;

/**
 * Lists the mailboxes whose receiver was last seen before a time. If no receiver was ever seen, the
 * creation of the mailbox counts.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class StaleMailboxes {
  @Inject private ReceiverScan scan;
  @Inject private MailboxDescription kind;

  /** Returns a page of the stale mailboxes that the caller may manage or inspect. */
  public ScannedPage<ListedMailbox> page(Caller caller, ResourceQuery query, Instant seenBefore) {
    ReceiverScan.Source<ListedMailbox> source =
        new ReceiverScan.Source<>(
            "stale-mailboxes",
            kind,
            "COALESCE(v.seen_at, r.created_at)",
            mailbox -> mailbox.state().receiverSeenAt());
    return scan.page(caller, source, query, seenBefore);
  }
}

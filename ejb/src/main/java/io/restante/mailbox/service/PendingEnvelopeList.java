package io.restante.mailbox.service;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.service.AccessControl;
import io.restante.engine.resource.CursorCodec;
import io.restante.engine.resource.DomainService;
import io.restante.engine.resource.NameRange;
import io.restante.engine.resource.NameRanges;
import io.restante.mailbox.ListedEnvelope;
import io.restante.mailbox.PendingListPage;
import io.restante.mailbox.PendingListQuery;
import io.restante.mailbox.status.PendingListStore;
import io.restante.mailbox.status.PendingScan;
import io.restante.mailbox.status.ScanPosition;
import io.restante.mailbox.status.ScannedMailbox;
import io.restante.platform.time.ForExpiry;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Instant;
import java.util.List;

/**
 * Lists the pending envelopes of a domain. It takes no locks, and reads in the caller's
 * transaction, if there is one.
 *
 * <p>The statements select only mailboxes that the caller may inspect. So other mailboxes change
 * neither a cursor nor the number of pages. A cursor is encrypted, and valid only for its caller.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.SUPPORTS)
public class PendingEnvelopeList {
  private static final String MAILBOXES = "mailboxes";

  @Inject private AccessControl access;
  @Inject private DomainService domains;
  @Inject private CursorCodec cursors;
  @Inject private PendingListStore store;
  @Inject private ReceiverActivity receivers;
  @Inject @ForExpiry private Clock clock;

  /** Returns a page of the envelopes in the mailboxes that the caller may inspect. */
  public PendingListPage page(Caller caller, PendingListQuery query) {
    NameRanges allowed =
        NameRanges.of(
            access.patterns(caller, List.of(Capability.MAILBOX_INSPECT), query.domain(), MAILBOXES),
            MAILBOXES,
            NameRange.startingWith(MAILBOXES + "/" + query.prefix()));
    String list =
        "%s %s/pending-envelopes?prefix=%s&acceptedBefore=%s"
            .formatted(
                caller.principalId(), query.domain(), query.prefix(), query.acceptedBefore());
    ScanPosition after =
        query.cursor() == null
            ? ScanPosition.START
            : ScanPosition.parse(cursors.decryptText(list, query.cursor()));
    PendingScan.Result found =
        PendingScan.page(
            rows(domains.requireId(query.domain()), allowed), query, after, clock.instant());
    return new PendingListPage(
        found.envelopes(),
        found.next() == null ? null : cursors.encryptText(list, found.next().text()));
  }

  private PendingScan.Source rows(long domainId, NameRanges allowed) {
    return new PendingScan.Source() {
      @Override
      public List<ScannedMailbox> mailboxes(String from, int limit) {
        return store.mailboxes(domainId, allowed, from, limit);
      }

      @Override
      public List<ListedEnvelope> envelopes(ScannedMailbox mailbox, long after, int limit) {
        Instant lastSeenAt = receivers.lastSeen(mailbox.id(), mailbox.seenAt());
        return store.envelopes(mailbox, lastSeenAt, after, limit);
      }
    };
  }
}

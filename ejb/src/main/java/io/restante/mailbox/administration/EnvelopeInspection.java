package io.restante.mailbox.administration;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.service.AccessControl;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.PullQuery;
import io.restante.mailbox.service.EnvelopeReader;
import io.restante.mailbox.service.SequenceRange;
import io.restante.mailbox.store.EnvelopeDecryption;
import io.restante.mailbox.store.EnvelopeHead;
import io.restante.mailbox.store.MailboxStore;
import io.restante.mailbox.store.PageByteLimit;
import io.restante.mailbox.store.StoredEnvelope;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.util.List;

/**
 * Shows pending envelopes to those who manage or inspect a mailbox, without their content. Takes no
 * lock. It decrypts each body to see whether it is damaged, so a page has the limits of a pull.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class EnvelopeInspection {
  @Inject private MailboxStore store;
  @Inject private EnvelopeReader reader;
  @Inject private EnvelopeDecryption decryption;
  @Inject private AccessControl access;

  /** A pending envelope, and whether this node cannot decrypt its body. */
  public record InspectedEnvelope(EnvelopeHead head, boolean damaged) {}

  /**
   * A page of envelopes.
   *
   * @param position the sequence after which the next page begins
   */
  public record Page(
      List<InspectedEnvelope> envelopes, long position, boolean hasMore, boolean beyondEnd) {}

  /**
   * Requires that the caller manages or inspects the mailbox, and that it exists. Returns its id.
   */
  public long require(Caller caller, MailboxAddress address) {
    access.requireAny(
        caller, List.of(Capability.MAILBOX_MANAGE, Capability.MAILBOX_INSPECT), address);
    return store.requireId(address);
  }

  public Page page(Caller caller, PullQuery query) {
    long id = require(caller, query.mailbox());
    SequenceRange range = reader.range(id);
    List<StoredEnvelope> found = reader.stored(id, query, range);
    List<StoredEnvelope> taken =
        PageByteLimit.PULL.cut(found.subList(0, Math.min(found.size(), query.limit())));
    return new Page(
        taken.stream()
            .map(
                envelope ->
                    new InspectedEnvelope(
                        envelope.head(), !decryption.canRead(query.mailbox(), envelope)))
            .toList(),
        taken.isEmpty() ? query.after() : taken.get(taken.size() - 1).head().sequence(),
        found.size() > taken.size(),
        range.isBeyondEnd(query.after()));
  }
}

package io.restante.mailbox.service;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.service.AccessControl;
import io.restante.engine.body.PageMemory;
import io.restante.error.NotFoundException;
import io.restante.mailbox.EnvelopePage;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.PullQuery;
import io.restante.mailbox.store.PendingEnvelopeStore;
import io.restante.mailbox.store.StoredEnvelope;
import io.restante.platform.database.SqlStatement;
import io.restante.platform.time.ForExpiry;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.time.Clock;
import java.time.Instant;
import java.util.List;

/**
 * A reader of mailboxes that takes no locks. It reads in the caller's transaction, if there is one.
 *
 * <p>A transaction takes sequences while it has the row lock of the mailbox, so they are committed
 * in ascending order. But a snapshot of MariaDB may contain one commit and lack an earlier one,
 * because it is taken while others commit. So a page reads twice: first the next sequence of the
 * mailbox, then, with a newer snapshot, the envelopes below it. All of these were committed before
 * the second read began. So the reader can continue above them and misses none.
 *
 * <p>The first read also returns the sequence at which pending envelopes begin. The second read
 * starts there, because MariaDB keeps the deleted rows before it while a backup holds a snapshot.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.SUPPORTS)
public class EnvelopeReader {
  private static final SqlStatement RANGE =
      new SqlStatement(
          "SELECT IF(m.inconsistent_since IS NULL, m.first_sequence, 1), m.next_sequence"
              + " FROM mailbox m WHERE m.id = ?");

  @PersistenceContext private EntityManager entities;
  @Inject private EnvelopeCommands commands;
  @Inject private AccessControl access;
  @Inject private MailboxDirectory directory;
  @Inject private EnvelopePages pages;
  @Inject private PendingEnvelopeStore pending;
  @Inject @ForExpiry private Clock clock;

  /**
   * Checks a receiver, and returns its page. A second lookup must happen within this bean, because
   * a refusal that leaves the bean marks the caller's transaction for rollback.
   */
  public EnvelopePage page(Caller caller, PullQuery query) {
    return commands.read(caller, query.mailbox(), id -> page(id, query), page -> false);
  }

  /** Returns a page of the pending envelopes. */
  public EnvelopePage page(long mailboxId, PullQuery query) {
    SequenceRange range = range(mailboxId);
    return range.markIfBeyondEnd(page(mailboxId, query, range));
  }

  /**
   * Returns a page. Usually that is one statement. Bodies that are larger than their share of the
   * free memory are read by a second one, as far as they are in the page.
   *
   * @param range the result of an earlier read
   */
  public EnvelopePage page(long mailboxId, PullQuery query, SequenceRange range) {
    return open(mailboxId, query, stored(mailboxId, query, range));
  }

  /** Returns the page of envelopes that were read before. Reads their large bodies. */
  public EnvelopePage open(long mailboxId, PullQuery query, List<StoredEnvelope> found) {
    return pages.open(mailboxId, query, found);
  }

  /** Returns the envelopes of a page and one more, not decrypted, and without large bodies. */
  public List<StoredEnvelope> stored(long mailboxId, PullQuery query, SequenceRange range) {
    int rows = query.limit() + 1;
    return pending.pending(
        new PendingEnvelopeStore.Range(
            mailboxId,
            Math.max(query.after(), range.first() - 1),
            range.end(),
            SenderIds.optional(query.sender()),
            rows,
            PageMemory.UNMETERED_BYTES / rows),
        clock.instant());
  }

  /** Counts the envelopes for a caller that may receive from the mailbox, or inspect it. */
  public long count(Caller caller, MailboxAddress mailbox, String sender) {
    if (!access.allows(caller, Capability.MAILBOX_RECEIVE, mailbox)
        && access.allows(caller, Capability.MAILBOX_INSPECT, mailbox)) {
      return directory.withEntry(
          mailbox,
          () -> directory.require(mailbox),
          entry -> count(entry.id(), sender),
          count -> count == 0);
    }
    return commands.read(caller, mailbox, id -> count(id, sender), count -> count == 0);
  }

  /**
   * Returns how many pending envelopes a mailbox has.
   *
   * @param sender counts only the envelopes of this sender; null for all
   */
  public long count(long mailboxId, String sender) {
    Instant now = clock.instant();
    if (sender == null) {
      return pending.count(mailboxId, now);
    }
    return pending.count(mailboxId, SenderIds.require(sender), now);
  }

  /**
   * Returns the range of sequences in which the mailbox has its pending envelopes. If its counters
   * are inconsistent, the range begins at 1.
   *
   * @throws NotFoundException if the mailbox was deleted
   */
  public SequenceRange range(long mailboxId) {
    return RANGE
        .list(entities, row -> new SequenceRange(row.number(), row.number()), mailboxId)
        .stream()
        .findFirst()
        .orElseThrow(NotFoundException::new);
  }
}

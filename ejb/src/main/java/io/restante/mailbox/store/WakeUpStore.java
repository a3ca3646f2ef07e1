package io.restante.mailbox.store;

import io.restante.mailbox.MailboxAddress;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.time.Instant;
import java.util.Optional;

/**
 * Finds the envelopes for which a webhook with a delay is still to be called. They lie above {@code
 * mailbox.woken_sequence}, which each successful call raises. Reads take no lock.
 */
@ApplicationScoped
public class WakeUpStore {
  private static final SqlStatement SNAPSHOT =
      new SqlStatement(
          """
          SELECT d.name, m.name, m.domain_id, m.webhook,
              GREATEST(m.first_sequence, m.woken_sequence + 1), m.next_sequence - 1
            FROM mailbox m JOIN domain d ON d.id = m.domain_id WHERE m.id = ?
          """);

  private static final SqlStatement OLDEST_WAKING =
      new SqlStatement(
          """
          SELECT e.accepted_at FROM envelope e FORCE INDEX (PRIMARY)
            WHERE e.mailbox_id = ? AND e.sequence >= ? AND e.sequence <= ? AND e.wake AND e.kind = 0
              AND (e.expires_at IS NULL OR e.expires_at > ?) ORDER BY e.sequence LIMIT 1
          """);

  private static final SqlStatement LOCK_IF_FREE =
      new SqlStatement("SELECT woken_sequence FROM mailbox WHERE id = ? FOR UPDATE SKIP LOCKED");

  private static final SqlStatement MARK_WOKEN =
      new SqlStatement("UPDATE mailbox SET woken_sequence = ? WHERE id = ?");

  @PersistenceContext private EntityManager entities;

  /**
   * A mailbox before a call.
   *
   * @param first all envelopes below this sequence are removed, or have had their call
   * @param last the last committed sequence
   */
  public record MailboxSnapshot(
      long id,
      MailboxAddress address,
      long domainId,
      boolean hasOwnWebhook,
      long first,
      long last) {}

  /** Returns a mailbox if it exists. */
  public Optional<MailboxSnapshot> read(long mailboxId) {
    return SNAPSHOT
        .list(
            entities,
            row ->
                new MailboxSnapshot(
                    mailboxId,
                    new MailboxAddress(row.text(), row.text()),
                    row.number(),
                    row.flag(),
                    row.number(),
                    row.number()),
            mailboxId)
        .stream()
        .findFirst();
  }

  /** Returns the time of acceptance of the oldest pending envelope that still needs a call. */
  public Optional<Instant> oldestWaking(MailboxSnapshot mailbox, Instant now) {
    if (mailbox.first() > mailbox.last()) {
      return Optional.empty();
    }
    return OLDEST_WAKING
        .list(entities, ResultRow::instant, mailbox.id(), mailbox.first(), mailbox.last(), now)
        .stream()
        .findFirst();
  }

  /**
   * Locks a mailbox, and stores that the envelopes of the snapshot have had their call. Skips a
   * locked mailbox, because an application may hold it for long. Then the next event of the mailbox
   * may repeat the call.
   */
  public void markWoken(MailboxSnapshot mailbox) {
    if (LOCK_IF_FREE.list(entities, ResultRow::number, mailbox.id()).stream()
        .anyMatch(woken -> woken < mailbox.last())) {
      MARK_WOKEN.execute(entities, mailbox.last(), mailbox.id());
    }
  }
}

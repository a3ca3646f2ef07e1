package io.restante.mailbox.administration;

import io.restante.engine.consistency.CountStore;
import io.restante.engine.resource.ResourceKind;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.store.MailboxStore;
import io.restante.mailbox.store.SenderStore;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.sql.SQLException;
import java.util.Optional;

/**
 * The comparison of the counters in table {@code mailbox} with the rows of {@code envelope}, {@code
 * tombstone} and {@code quarantined_envelope}. It reads all these rows by their primary keys. Each
 * sender whose counters in {@code mailbox_sender} are wrong counts as misplaced.
 */
@ApplicationScoped
class MailboxCountStore extends CountStore<MailboxTotals> {

  private static final SqlStatement COUNT =
      SqlStatement.numbered(
          """
          SELECT d.name AS domain, m.name, m.inconsistent_since, m.pending_count, m.pending_bytes,
            m.quarantined_count, m.next_sequence, e.envelopes, e.bytes, q.quarantined,
            GREATEST(e.highest, t.highest, q.highest) + 1,
            e.misplaced + (%s), 0, 0, e.envelopes + q.quarantined + t.tombstones
            FROM mailbox m JOIN domain d ON d.id = m.domain_id,
              (SELECT COUNT(*) AS envelopes, COALESCE(SUM(body_bytes), 0) AS bytes,
                  COALESCE(MAX(sequence), 0) AS highest,
                  COALESCE(SUM(sequence < (SELECT first_sequence FROM mailbox WHERE id = ?1)), 0)
                    AS misplaced
                FROM envelope WHERE mailbox_id = ?1) e,
              (SELECT COUNT(*) AS tombstones, COALESCE(MAX(sequence), 0) AS highest
                FROM tombstone WHERE mailbox_id = ?1) t,
              (SELECT COUNT(*) AS quarantined, COALESCE(MAX(sequence), 0) AS highest
                FROM quarantined_envelope WHERE mailbox_id = ?1) q
            WHERE m.id = ?1
          """
              .formatted(SenderStore.MISCOUNTED));

  /**
   * Has the rules of {@link #COUNT} for a usual mailbox: one without quarantine and prepared
   * commits. It has no {@code EXISTS}, for which MariaDB may read a whole table.
   */
  private static final String CONSISTENT =
      """
      c.inconsistent_since IS NULL AND c.prepared IS NULL AND c.quarantined_count = 0
      AND c.id NOT IN (SELECT resource_id FROM prepared_part WHERE kind = 'MAILBOX' AND item_id IS NOT NULL)
      AND 0 = (SELECT COUNT(*) FROM quarantined_envelope q WHERE q.mailbox_id = c.id)
      AND 0 = (SELECT COUNT(*) FROM tombstone t WHERE t.mailbox_id = c.id AND t.sequence >= c.next_sequence)
      AND (SELECT COUNT(*) = c.pending_count AND COALESCE(SUM(e.body_bytes), 0) = c.pending_bytes
          AND COALESCE(MIN(e.sequence) >= c.first_sequence AND MAX(e.sequence) < c.next_sequence, TRUE)
        FROM envelope e FORCE INDEX (PRIMARY) WHERE e.mailbox_id = c.id)
      AND 0 = (SELECT COUNT(*) FROM mailbox_sender s WHERE s.mailbox_id = c.id
        AND (s.pending_count, s.pending_bytes) <> (SELECT COUNT(*), COALESCE(SUM(e.body_bytes), 0)
          FROM envelope e FORCE INDEX (envelope_identity)
          WHERE e.mailbox_id = s.mailbox_id AND e.sender = s.sender AND e.kind = 0))
      AND (SELECT COALESCE(SUM(s.pending_count), 0) FROM mailbox_sender s WHERE s.mailbox_id = c.id)
        = IF(COALESCE(c.max_pending_count_per_sender, c.max_pending_bytes_per_sender) IS NULL, 0,
          (SELECT COUNT(*) FROM envelope e FORCE INDEX (PRIMARY) WHERE e.mailbox_id = c.id AND e.kind = 0))
      """;

  private static final SqlStatement REPAIR =
      SqlStatement.numbered(
          """
          UPDATE mailbox SET pending_count = ?2, pending_bytes = ?3, quarantined_count = ?4,
              next_sequence = ?5, inconsistent_since = NULL,
              first_sequence = COALESCE((SELECT MIN(sequence) FROM envelope WHERE mailbox_id = ?1), ?5)
            WHERE id = ?1
          """);

  private static final SqlStatement SKIP =
      new SqlStatement("UPDATE mailbox SET next_sequence = next_sequence + ?");

  @Inject private MailboxStore store;
  @Inject private SenderStore senders;

  @Override
  protected Tables tables() {
    return new Tables(ResourceKind.MAILBOX, "mailbox r", "r.id", "mailbox", "id", COUNT);
  }

  @Override
  protected Optional<String> provenConsistent() {
    return Optional.of(CONSISTENT);
  }

  @Override
  public Optional<Long> find(String domain, String name) {
    return store.findId(new MailboxAddress(domain, name));
  }

  @Override
  public boolean lock(long id) {
    return store.lockToChange(id).isPresent();
  }

  @Override
  public void repair(long id, MailboxTotals totals) {
    REPAIR.execute(
        entities, id, totals.count(), totals.bytes(), totals.quarantined(), totals.nextSequence());
    senders.recount(id);
  }

  @Override
  public int skipSequences(long skipped) {
    return SKIP.execute(entities, skipped);
  }

  @Override
  protected MailboxTotals totals(ResultRow row) throws SQLException {
    return new MailboxTotals(row.number(), row.number(), row.number(), row.number());
  }
}

package io.restante.mailbox.status;

import io.restante.engine.resource.NameRanges;
import io.restante.mailbox.ListedEnvelope;
import io.restante.platform.database.SqlStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads the rows of a {@link PendingScan} from the tables {@code mailbox}, {@code mailbox_receiver}
 * and {@code envelope}, without locks. As for a pull, the range of sequences is read before the
 * envelopes in it, so that a position never passes an envelope that commits later.
 */
@ApplicationScoped
public class PendingListStore {
  /** Inconsistent counters say nothing about the rows. */
  private static final String MAILBOXES =
      """
      SELECT r.id, r.name,
          CASE WHEN r.inconsistent_since IS NOT NULL THEN 1
            WHEN r.pending_count = 0 THEN r.next_sequence ELSE r.first_sequence END,
          r.next_sequence, v.seen_at
        FROM mailbox r FORCE INDEX (mailbox_name)
        LEFT JOIN mailbox_receiver v ON v.mailbox_id = r.id
        WHERE r.domain_id = ? AND r.name >= ? AND %s ORDER BY r.name LIMIT ?
      """;

  private static final SqlStatement ENVELOPES =
      new SqlStatement(
          "SELECT e.sender, e.message_id, e.sequence, e.accepted_at, e.expires_at"
              + " FROM envelope e FORCE INDEX (PRIMARY) WHERE e.mailbox_id = ? AND e.sequence > ?"
              + " AND e.sequence < ? ORDER BY e.sequence LIMIT ?");

  @PersistenceContext private EntityManager entities;

  /** Returns mailboxes of a domain that have allowed names, from a name on. */
  public List<ScannedMailbox> mailboxes(long domainId, NameRanges allowed, String from, int limit) {
    List<Object> parameters = new ArrayList<>();
    parameters.add(domainId);
    parameters.add(from);
    parameters.addAll(allowed.parameters());
    parameters.add(limit);
    return new SqlStatement(MAILBOXES.formatted(allowed.condition("r.name")))
        .list(
            entities,
            row ->
                new ScannedMailbox(
                    row.number(), row.text(), row.number(), row.number(), row.instant()),
            parameters.toArray());
  }

  /**
   * Returns the envelopes above a sequence, also expired ones.
   *
   * @param lastSeenAt the time of the receiver that each envelope shows
   */
  public List<ListedEnvelope> envelopes(
      ScannedMailbox mailbox, Instant lastSeenAt, long after, int limit) {
    return ENVELOPES.list(
        entities,
        row ->
            new ListedEnvelope(
                mailbox.name(),
                row.text(),
                row.text(),
                row.number(),
                row.instant(),
                row.instant(),
                lastSeenAt),
        mailbox.id(),
        after,
        mailbox.end(),
        limit);
  }
}

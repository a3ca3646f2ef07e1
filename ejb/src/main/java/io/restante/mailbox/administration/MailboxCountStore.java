package io.restante.mailbox.administration;

import io.restante.consistency.Comparison;
import io.restante.consistency.CountedResources;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.store.MailboxStore;
import io.restante.resource.NameRange;
import io.restante.resource.ResourceKind;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The comparison of the counters in table {@code mailbox} with the rows of {@code envelope}, {@code
 * tombstone} and {@code quarantined_envelope}.
 *
 * <p>One statement compares a mailbox. It sees one moment, so counters and rows match although
 * nothing is locked. It reads all these rows of the mailbox by their primary keys. To mark or
 * repair a mailbox, a transaction needs its row lock.
 */
@ApplicationScoped
public class MailboxCountStore implements CountedResources<MailboxTotals> {
  private static final String IDS =
      """
      SELECT m.id FROM mailbox m JOIN domain d ON d.id = m.domain_id
        WHERE m.id > :after AND m.name >= :lowest AND m.name < :end
          AND (:domain IS NULL OR d.name = :domain)
        ORDER BY m.id LIMIT :limit
      """;

  private static final String COUNT =
      """
      SELECT d.name AS domain, m.name, m.inconsistent_since, m.pending_count, m.pending_bytes,
        m.quarantined_count, m.next_sequence, e.envelopes, e.bytes, q.quarantined,
        GREATEST(e.highest, t.highest, q.highest) + 1, t.tombstones, e.misplaced
        FROM mailbox m JOIN domain d ON d.id = m.domain_id,
          (SELECT COUNT(*) AS envelopes, COALESCE(SUM(body_bytes), 0) AS bytes,
              COALESCE(MAX(sequence), 0) AS highest,
              COALESCE(SUM(sequence < (SELECT first_sequence FROM mailbox WHERE id = :id)), 0)
                AS misplaced
            FROM envelope WHERE mailbox_id = :id) e,
          (SELECT COUNT(*) AS tombstones, COALESCE(MAX(sequence), 0) AS highest
            FROM tombstone WHERE mailbox_id = :id) t,
          (SELECT COUNT(*) AS quarantined, COALESCE(MAX(sequence), 0) AS highest
            FROM quarantined_envelope WHERE mailbox_id = :id) q
        WHERE m.id = :id
      """;

  private static final String INCONSISTENT =
      "SELECT COUNT(*) FROM mailbox m WHERE m.inconsistent_since IS NOT NULL";

  @PersistenceContext private EntityManager entities;
  @Inject private MailboxStore store;

  @Override
  public ResourceKind kind() {
    return ResourceKind.MAILBOX;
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
  @SuppressWarnings("unchecked")
  public List<Long> ids(String domain, NameRange names, long after, int limit) {
    return entities
        .createNativeQuery(IDS, Long.class)
        .setParameter("after", after)
        .setParameter("lowest", names.lowest())
        .setParameter("end", names.end())
        .setParameter("domain", domain)
        .setParameter("limit", limit)
        .getResultList();
  }

  @Override
  public Optional<Comparison<MailboxTotals>> compare(long id) {
    List<?> rows = entities.createNativeQuery(COUNT).setParameter("id", id).getResultList();
    return rows.stream().findFirst().map(row -> comparison((Object[]) row));
  }

  @Override
  public void mark(long id, Instant now) {
    entities
        .createNativeQuery("UPDATE mailbox SET inconsistent_since = :now WHERE id = :id")
        .setParameter("now", now)
        .setParameter("id", id)
        .executeUpdate();
  }

  @Override
  public void repair(long id, MailboxTotals figures) {
    entities
        .createNativeQuery(
            "UPDATE mailbox SET pending_count = :count, pending_bytes = :bytes,"
                + " quarantined_count = :quarantined, next_sequence = :next, first_sequence ="
                + " COALESCE((SELECT MIN(sequence) FROM envelope WHERE mailbox_id = :id), :next),"
                + " inconsistent_since = NULL WHERE id = :id")
        .setParameter("count", figures.count())
        .setParameter("bytes", figures.bytes())
        .setParameter("quarantined", figures.quarantined())
        .setParameter("next", figures.nextSequence())
        .setParameter("id", id)
        .executeUpdate();
  }

  @Override
  public int skipSequences(long skipped) {
    return entities
        .createNativeQuery("UPDATE mailbox SET next_sequence = next_sequence + :skipped")
        .setParameter("skipped", skipped)
        .executeUpdate();
  }

  @Override
  public long countMarked() {
    return ((Number) entities.createNativeQuery(INCONSISTENT).getSingleResult()).longValue();
  }

  private static Comparison<MailboxTotals> comparison(Object[] row) {
    return new Comparison<>(
        (String) row[0],
        (String) row[1],
        row[2] == null ? null : ((Timestamp) row[2]).toInstant(),
        new MailboxTotals(number(row[3]), number(row[4]), number(row[5]), number(row[6])),
        new MailboxTotals(number(row[7]), number(row[8]), number(row[9]), number(row[10])),
        number(row[12]),
        0,
        0,
        number(row[7]) + number(row[9]) + number(row[11]));
  }

  private static long number(Object value) {
    return ((Number) value).longValue();
  }
}
